---- MODULE CBOR ----
LOCAL INSTANCE TalusFolds

ToCBOR(value) == NotSupported("ToCBOR, which converts CBOR,")
FromCBOR(bytes) == NotSupported("FromCBOR, which converts CBOR,")
CBORSerialize(absoluteFilename, value) == NotSupported("CBORSerialize, which converts CBOR,")
CBORDeserialize(absoluteFilename) == NotSupported("CBORDeserialize, which converts CBOR,")
====
