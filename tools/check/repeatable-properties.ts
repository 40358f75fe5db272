/**
 * Makes property tests repeatable and quick: each run uses the same few cases, on any computer. To
 * search further, set `QUORATE_FC_SEED=random` (or a number) and `QUORATE_FC_RUNS=5000`. fast-check
 * prints the seed of a failure.
 */
import * as fc from 'fast-check';

const seed = process.env['QUORATE_FC_SEED'] ?? '1';

fc.configureGlobal({
  ...(seed === 'random' ? {} : { seed: Number(seed) }),
  numRuns: Number(process.env['QUORATE_FC_RUNS'] ?? 15),
  // `fc.pre` replaces the cases that it skips. A generator that needs more tries than this for each
  // case only wastes time, and fails the test.
  maxSkipsPerRun: 20,
});
