// Commands for the Quint specs of public projects. Where a project documents a command, its `quint verify` is `check`
// and its `quint run` is `simulate`, with the same number of steps. The other specs are checked up to 5 steps.
import { type QuintCase, words } from "./cases.ts";

/** The commit of each repository. Its checkout is the folder with the repository's name. */
export const repositories = {
  "celestiaorg/nmt": "d79269fe",
  "circlefin/malachite": "4e8bb7dd",
  "cosmos/interchain-security": "1c995af3",
  "dearlordylord/quint-connect-ts": "417b04cb",
  "informalsystems/Alpenglow-spec": "3da84873",
  "informalsystems/choreo": "36fc4cd0",
  "informalsystems/emerald": "5d10255a",
  "informalsystems/hotshot-spec": "ed6af606",
  "informalsystems/quint-connect": "4bfe8763",
  "informalsystems/quint-sandbox": "fee81a66",
  "matter-labs/era-consensus": "3c635464",
  "stanlysamuel/SpanningBroadcastTLA": "f426828c",
};

const era = "era-consensus/spec/protocol-spec";
const sync = "malachite/specs/synchronization/valuesync/quint";
const guided = "--init g_init --next g_step";

export const projectCases: readonly QuintCase[] = (
  [
    `check ${era}/experiments/n6f1b1_guided_two_blocks.qnt ${guided} --inv g_two_chained_blocks_example --length 50`,
    `check ${era}/experiments/n6f1b2_guided_agreement.qnt ${guided} --inv g_agreement_inv --length 50`,
    `check ${era}/experiments/n6f1b0_guided_no_proposing_leader.qnt ${guided} --inv g_two_chained_blocks_example --length 40`,
    `check ${era}/main.qnt --inv agreement_inv --length 5`,
    `simulate ${sync}/vsyncWithMockedConsensus.qnt --init initSetup --inv anyClientOutputWitness --length 20`,
    `simulate ${sync}/vsyncWithConsensus.qnt --init initSetup --next stepWithValueSync --inv anyClientOutputWitness --length 60`,
    "check malachite/specs/block-streaming/part_stream.qnt --inv inv --length 5",
    "check malachite/specs/network/discovery/discovery.qnt --main disc5_not_strongly_connected --inv inv --length 5",
    "simulate Alpenglow-spec/statemachine.qnt --main some_byz --inv fastFinalizedWitness --length 20",
    "simulate Alpenglow-spec/statemachine.qnt --main too_many_byz --next noTimeout --inv agreement --length 20",
    "check choreo/examples/two_phase_commit/two_phase_commit.qnt --inv consistency --length 5",
    "check choreo/examples/tendermint/tendermint.qnt --main valid --inv agreement --length 5",
    "simulate choreo/examples/monadbft/instance.qnt --inv missing_tip_w --length 50 --walks 100",
    "simulate emerald/specs/emerald_mbt.qnt --next step_no_failures --inv agreement --length 20 --walks 100",
    "check hotshot-spec/hotshotTimeout.qnt --main hotshotTimeout --inv deadlock --length 5",
    "check interchain-security/tests/mbt/model/ccv_model.qnt --inv ValidatorSetHasExistedInv --length 5",
    "simulate nmt/nmt_quint_model/nmt.qnt --main nmtProofVerification --inv verificationAlwaysCorrect --length 100 --walks 1",
    "simulate choreo/examples/alpenglow/alpenglow.qnt --main some_byz --inv fastFinalizedWitness --length 20",
    "simulate quint-sandbox/SimplePonzi/simplePonzi.qnt --main simplePonziTest --inv progressInv --length 20",
    "simulate quint-connect/connect/examples/tictactoe/spec/tictactoe.qnt --inv NotStalemate --length 20",
    `check quint-connect-ts/test/specs/multimod.qnt --main multimod --inv "ctr::count < 12" --length 5`,
    "simulate quint-sandbox/GradualPonzi/gradualPonzi.qnt --main gradualPonziTest --inv progressInv --length 20",
    "check quint-sandbox/kettle/kettleTest.qnt --inv noCooldownInv --length 10",
    "check quint-sandbox/mjrty/mjrty.qnt --init indInit --inv indInv --length 1",
    "check SpanningBroadcastTLA/spanningbroadcast.qnt --inv no_termination --length 5",
  ] as const
).map((line) => ({ args: words(line), exits: [0, 10, 12, 13, 14] }));
