---- MODULE Json ----
LOCAL INSTANCE TalusFolds

ToJson(value) == OutsideValue("ToJson", <<value>>)
ToJsonArray(value) == OutsideValue("ToJsonArray", <<value>>)
ToJsonObject(value) == OutsideValue("ToJsonObject", <<value>>)

JsonDeserialize(absoluteFilename) == OutsideValue("JsonDeserialize", <<absoluteFilename>>)
ndJsonDeserialize(absoluteFilename) == OutsideValue("ndJsonDeserialize", <<absoluteFilename>>)

\* These are TRUE, and replace the file if the run allows writing.
JsonSerialize(absoluteFilename, value) == WriteFile("JsonSerialize", <<absoluteFilename, value>>, TRUE)
ndJsonSerialize(absoluteFilename, value) == WriteFile("ndJsonSerialize", <<absoluteFilename, value>>, TRUE)
====
