/** One row of the benchmark. */
export interface IntegerModel {
  /** A folder within the checkouts of konnov/tftp-symbolic-testing, informalsystems/tla-apalache-workshop and
   *  tendermint/spec (named tendermint-spec); null: `specs` beside this file, which have no types for Apalache. */
  readonly folder: string | null;
  /** For public specs, both tools get these same arguments. */
  readonly args: readonly string[];
  /** The right exit code, in both tools. */
  readonly exit: 0 | 12;
}

const model = (folder: string | null, line: string, exit: 0 | 12): IntegerModel => ({
  folder,
  args: line.split(" "),
  exit,
});

const tftp = "tftp-symbolic-testing/spec";
const erc20 = "tla-apalache-workshop/examples/erc20-approve-attack";
const clockSync = "tla-apalache-workshop/examples/clock-sync";
const tendermint = "tendermint-spec/spec/light-client/accountability";

/** Returns the options that only Apalache gets: these specs annotate records in its older syntax. */
export const apalacheOptions = ({ folder }: IntegerModel): readonly string[] =>
  folder === clockSync || folder === tendermint ? ["--features=no-rows"] : [];

export const models: readonly IntegerModel[] = [
  model(null, "check Vault.tla --inv=Safe --no-deadlock", 12),
  model(null, "check Wei.tla --inv=Safe --no-deadlock", 12),
  model(null, "check Word.tla --inv=Fits --no-deadlock", 12),
  model(null, "check Wallet.tla --inv=Inv --no-deadlock", 12),
  model(null, "check Offer.tla --inv=Inv --no-deadlock", 12),
  model(null, "check Ports.tla --inv=Inv --no-deadlock", 12),
  model(null, "check Bank.tla --inv=Inv", 12),
  model(null, "check Account.tla --inv=Safe --no-deadlock", 0),
  model(null, "check Purse.tla --inv=NoDebt --no-deadlock --length=3", 0),
  model(null, "check Bucket.tla --inv=Safe --no-deadlock", 0),
  model(null, "check Ledger.tla --inv=Safe --no-deadlock", 0),
  model(null, "induct IBucket.tla --inv=Ind", 0),
  model(null, "induct ILedger.tla --inv=Ind", 0),
  model(tftp, "check MC2_tftp.tla --inv=OneDataPacketEx", 12),
  model(tftp, "check MC2_tftp.tla --inv=TwoUdpPacketsEx", 12),
  model(erc20, "check MC_ERC20.tla --inv=NoTransferFromWhileApproveInFlight", 12),
  model(erc20, "check MC_ERC20.tla --inv=NoTransferAboveApproved", 12),
  model(clockSync, "check MC_ClockSync4.tla --inv=SkewInv --no-deadlock", 12),
  model(clockSync, "check MC_ClockSync6.tla --inv=SkewInv --no-deadlock", 0),
  model(tendermint, "check MC_n4_f2.tla --cinit=ConstInit --inv=Agreement --no-deadlock", 12),
  model(tendermint, "check MC_n4_f1.tla --cinit=ConstInit --inv=Agreement --no-deadlock --length=5", 0),
];
