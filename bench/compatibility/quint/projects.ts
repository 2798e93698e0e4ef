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

/** The exit code 20 is that of walks without an error. 10 is a false assumption: these instances have more or fewer
 *  faulty nodes than their protocol assumes, which Quint does not check. */
export const projectCases: readonly QuintCase[] = (
  [
    [
      12,
      `check ${era}/experiments/n6f1b1_guided_two_blocks.qnt ${guided} --inv g_two_chained_blocks_example --length 50`,
    ],
    [10, `check ${era}/experiments/n6f1b2_guided_agreement.qnt ${guided} --inv g_agreement_inv --length 50`],
    [
      10,
      `check ${era}/experiments/n6f1b0_guided_no_proposing_leader.qnt ${guided} --inv g_two_chained_blocks_example --length 40`,
    ],
    [10, `check ${era}/main.qnt --inv agreement_inv --length 5`],
    [12, `simulate ${sync}/vsyncWithMockedConsensus.qnt --init initSetup --inv anyClientOutputWitness --length 20`],
    [
      12,
      `simulate ${sync}/vsyncWithConsensus.qnt --init initSetup --next stepWithValueSync --inv anyClientOutputWitness --length 60`,
    ],
    [0, "check malachite/specs/block-streaming/part_stream.qnt --inv inv --length 5"],
    [
      0,
      "check malachite/specs/network/discovery/discovery.qnt --main disc5_not_strongly_connected --inv inv --length 5",
    ],
    [12, "simulate Alpenglow-spec/statemachine.qnt --main some_byz --inv fastFinalizedWitness --length 20"],
    [10, "simulate Alpenglow-spec/statemachine.qnt --main too_many_byz --next noTimeout --inv agreement --length 20"],
    [0, "check choreo/examples/two_phase_commit/two_phase_commit.qnt --inv consistency --length 5"],
    [0, "check choreo/examples/tendermint/tendermint.qnt --main valid --inv agreement --length 5"],
    [20, "simulate choreo/examples/monadbft/instance.qnt --inv missing_tip_w --length 50 --walks 100"],
    [20, "simulate emerald/specs/emerald_mbt.qnt --next step_no_failures --inv agreement --length 20 --walks 100"],
    [0, "check hotshot-spec/hotshotTimeout.qnt --main hotshotTimeout --inv deadlock --length 5"],
    [0, "check interchain-security/tests/mbt/model/ccv_model.qnt --inv ValidatorSetHasExistedInv --length 5"],
    [
      20,
      "simulate nmt/nmt_quint_model/nmt.qnt --main nmtProofVerification --inv verificationAlwaysCorrect --length 100 --walks 1",
    ],
    [12, "simulate choreo/examples/alpenglow/alpenglow.qnt --main some_byz --inv fastFinalizedWitness --length 20"],
    [12, "simulate quint-sandbox/SimplePonzi/simplePonzi.qnt --main simplePonziTest --inv progressInv --length 20"],
    [12, "simulate quint-connect/connect/examples/tictactoe/spec/tictactoe.qnt --inv NotStalemate --length 20"],
    [12, `check quint-connect-ts/test/specs/multimod.qnt --main multimod --inv "ctr::count < 12" --length 5`],
    [12, "simulate quint-sandbox/GradualPonzi/gradualPonzi.qnt --main gradualPonziTest --inv progressInv --length 20"],
    [0, "check quint-sandbox/kettle/kettleTest.qnt --inv noCooldownInv --length 10"],
    [0, "check quint-sandbox/mjrty/mjrty.qnt --init indInit --inv indInv --length 1"],
    [12, "check SpanningBroadcastTLA/spanningbroadcast.qnt --inv no_termination --length 5"],
  ] as const
).map(([exit, line]) => ({ args: words(line), exits: [exit] }));
