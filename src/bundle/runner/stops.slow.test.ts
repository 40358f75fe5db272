import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import {
  changeSituations,
  setupSituations,
  type RunnerSituation,
} from '../../testing/hosts/runner-situations.ts';
import {
  expectExitStatus,
  shopDesign,
  setupStepNumber,
  type SimulatedHosts,
} from '../../testing/hosts/simulated-cluster.ts';
import { simulatedHosts } from '../../testing/hosts/simulated-hosts.ts';
import { saveState } from '../../testing/hosts/simulated-state.ts';
import { runnerParts, runnerScriptLines } from './runner-files.ts';

/**
 * The expected exit status and first stop message of each script, by situation (row) and option
 * (column). The first column has no option. `3 otherName` means that no guard stopped the script
 * before it asked for the cluster's name, which the test does not answer.
 *
 * `-` is not run, because it takes the same path as another cell. The first three columns of
 * `setup.sh` share all guards of `sort_hosts`, and an action that lacks a guard ends as it does in
 * the first row.
 */
const stops = {
  setup: `
situation             |                 | --from N        | --check 0       | --check N       | --undo N         | --reset         | --adopt
healthy cluster       | 0               | 0               | 0               | 0               | 3 otherName      | 3 otherName     | 3 otherName
bare hosts            | -               | 1 noCluster     | 0               | 1               | 1 nothingMarked  | 0               | 1 nothingToAdopt
unknown option        | 2 unknownOption | 2 unknownOption | 2 unknownOption | 2 unknownOption | 2 unknownOption  | 2 unknownOption | 2 unknownOption
design with errors    | 2 correct       | 2 correct       | 2 correct       | 2 correct       | 2 correct        | 2 correct       | 2 correct
draft                 | 2 enter         | 2 enter         | 2 enter         | 2 enter         | 2 enter          | 2 enter         | 2 enter
second start          | 2 running       | 2 running       | 2 running       | 2 running       | 2 running        | 2 running       | 2 running
interrupted           | 1 interrupted   | 1 interrupted   | 1 interrupted   | 1 interrupted   | 1 interrupted    | 1 interrupted   | 1 interrupted
kubeadm never ends    | 1 busy          | -               | -               | 0               | -                | -               | -
silent host           | 1 correctOrFix  | 1 correctOrFix  | 1 correctOrFix  | 0               | 1 correctOrFix   | 1 correctOrFix  | 1 correctOrFix
other host name       | 1 correctOrFix  | -               | -               | -               | -                | 1 correctOrFix  | -
node with a new name  | -               | 1 cannotRename  | -               | -               | -                | -               | 1 cannotRename
also in the design    | -               | -               | -               | -               | 1 cannotRename   | -               | -
other copy runs       | -               | 3 declined      | 0               | 0               | 3 declined       | 3 declined      | 3 declined
other copy has died   | 0               | -               | -               | -               | -                | -               | -
foreign host          | 1 foreign       | 1 foreign       | 1 foreign       | 1 foreign       | 1 foreign        | 3 otherName     | 1 foreign
unmarked host         | 1 foreign       | -               | -               | -               | -                | 3 otherName     | 3 otherName
two authorities       | -               | 1 twoClusters   | -               | 0               | 1 twoClusters    | 1 twoClusters   | 1 twoClusters
no quorum             | 1 noQuorum      | -               | -               | 1               | 1 undoLastMaster | 3 otherName     | 1 noQuorum
no master is ready    | -               | -               | 1 noQuorum      | -               | 1 undoLastMaster | -               | -
damaged node          | -               | 1 damaged       | -               | -               | -                | 3 otherName     | 1 damaged
unreadable journal    | 1 noProgress    | -               | -               | -               | -                | -               | -
plan under way        | 2 planUnderWay  | 2 planUnderWay  | -               | -               | 3 otherName      | 3 otherName     | 3 otherName
no record             | -               | 2 noRecord      | -               | -               | -                | -               | 3 otherName
other version         | 2 otherVersion  | 2 otherVersion  | 2 otherVersion  | -               | 3 otherName      | 3 otherName     | 2 otherVersion
mixed versions        | -               | 2 mixedVersions | -               | -               | -                | -               | -
unknown version       | 1 noVersion     | -               | -               | -               | -                | -               | -
other endpoint        | 2 otherEndpoint | -               | -               | -               | -                | -               | 2 otherEndpoint
design lacks a host   | -               | 2 needsPlan     | -               | -               | 2 needsPlan      | 2 resetOther    | 3 otherName
lost node is back     | -               | 1 returned      | -               | -               | -                | -               | -
sick master, new node | 1 sickMaster    | -               | 0               | -               | 1 sickMaster     | -               | 2 adoptIncomplete
failed init           | 1 failedInit    | -               | -               | -               | 3 otherName      | 3 otherName     | 1 failedInit
cluster appears       | 1 appeared      | -               | -               | -               | -                | -               | -
step fails            | 1 goOn          | -               | -               | 1               | 1 goOn           | -               | 1 goOn
etcd in use           | 0               | -               | -               | -               | 1 undoInUse      | -               | -
etcd lost its data    | -               | 1 lostMember    | -               | -               | -                | -               | 2 adoptIncomplete
empty etcd differs    | 2 etcdDiffers   | -               | -               | -               | -                | 3 otherName     | -`,
  change: `
situation           |                  | --from 2        | --check 2      | --undo 2
new plan            | 0                | 0               | 1              | 2 undoOrder
after step 2        | 0                | 0               | 0              | 3 otherName
unknown option      | 2 unknownOption  | 2 unknownOption | 2 standsAlone  | 2 standsAlone
plan with errors    | 2 correct        | 2 correct       | 2 correct      | 2 correct
interrupted         | 1 interrupted    | 1 interrupted   | 1 interrupted  | 1 interrupted
silent masters      | 1 noProgress     | 1 noProgress    | -              | 1 noProgress
read-only masters   | 1 notNoted       | -               | -              | -
other start         | 3 otherName      | 3 otherName     | -              | -
lost host runs      | 1 stillRuns      | 1 stillRuns     | -              | -
new host is in use  | 3 otherName      | 3 otherName     | -              | -
silent host         | 1 correctOrFix   | 1 correctOrFix  | 0              | 1 correctOrFix
other host name     | 1 correctOrFix   | 1 correctOrFix  | 1 correctOrFix | 1 correctOrFix
other version       | 2 otherVersion   | 2 otherVersion  | -              | 3 otherName
setup.sh followed   | 2 overtaken      | 3 otherName     | -              | 2 overtaken
other plan followed | 2 overtaken      | 0               | -              | 2 overtaken
other plan stopped  | 3 otherName      | 3 otherName     | -              | -
half-written folder | 2 halfWritten    | 2 halfWritten   | 2 halfWritten  | 2 halfWritten
step asks           | -                | 3 declined      | -              | -
task for a person   | 3                | -               | -              | -
first look fails    | 1 goOn           | 0               | -              | -
edit is lost        | 1 goOn           | -               | -              | -
encryption is lost  | 1 keepEncryption | -               | -              | -
step fails          | 1 goOn           | -               | -              | -
upgrade fails       | 1 goOn           | -               | -              | -
change is gone      | 1 noLonger       | 0               | -              | 3 otherName
no rollback         | -                | -               | -              | 3 undoByHand
useless rollback    | -                | -               | -              | 3 stillPasses`,
};

const allStops: string[] = [];
const reachedStops = new Set<string>();

/**
 * A copy of the runner in which each `stop` call prints its source position, because several calls
 * have the same message.
 */
const tracedRunner = [...new Set(Object.values(runnerParts).flat())]
  .filter((name) => name !== 'texts')
  .map((name) => {
    const lines = runnerScriptLines(name).map((line, at) =>
      line.replaceAll(/\b(?:stop|exit)(?= [1-9])/g, (_, column: number) => {
        allStops.push(`${name}.sh:${at + 2}:${column}`);
        return `traced_stop ${allStops.at(-1)}`;
      }),
    );
    const trace = 'traced_stop() { echo "stopped at $1 ${3:-}"; shift; stop "$@"; }';
    return { name, content: [trace, ...lines].join('\n') };
  });

const started = new Map<RunnerSituation['start'], { hosts: SimulatedHosts; restore: () => void }>();
afterAll(() => {
  for (const { hosts } of started.values()) hosts.remove();
});

/**
 * Returns simulated hosts in the state `start`. Each cluster is installed once and then restored
 * from a copy, because installing is slow.
 */
function simulatedHostsInState(start: RunnerSituation['start']): SimulatedHosts {
  const known = started.get(start);
  known?.restore();
  if (known !== undefined) return known.hosts;
  const hosts = simulatedHosts(start === 'external' ? shopDesign(1, 1, true) : shopDesign(2, 1));
  if (start !== 'bare') expectExitStatus(0, hosts.setup());
  started.set(start, { hosts, restore: saveState(hosts) });
  return hosts;
}

function scriptOutcomesOf(
  kind: string,
  situation: RunnerSituation,
  modes: readonly string[],
): string[] {
  const { start, arrange, step = 'Workers', options = '', input = '', stopsHalfway } = situation;
  const hosts = simulatedHostsInState(start);
  arrange?.(hosts);
  for (const { name, content } of tracedRunner)
    writeFileSync(path.join(hosts.folder, `runner/${name}.sh`), content);
  const restore = saveState(hosts);
  const allFiles = () => hosts.site.hosts.flatMap(({ name }) => hosts.filesOn(name));
  const before = allFiles().join();
  return modes.map((mode) => {
    const words = mode.replace('N', setupStepNumber(hosts, step));
    const { status, said } = hosts.run(`sh bundle/${kind}.sh ${words} ${options}`, { input });
    const [, place = '', text = ''] = /^stopped at (\S+) (\w*)$/m.exec(said) ?? [];
    reachedStops.add(place);
    const isChanged = allFiles().join() !== before;
    const harm = hosts.read('harm');
    if (isChanged || stopsHalfway) restore();
    const isTooLate = isChanged && status !== 0 && !stopsHalfway;
    return [`${status}`, text, isTooLate && 'after a change', harm].filter(Boolean).join(' ');
  });
}

describe.each([
  ['setup', setupSituations],
  ['change', changeSituations],
] as const)('%s.sh', (kind, situations) => {
  const [[, ...modes] = [], ...rows] = stops[kind]
    .trim()
    .split('\n')
    .map((line) => line.split('|').map((cell) => cell.trim()));

  it('has a row for each situation, and a column for each action', () => {
    expect(rows.map(([name]) => name)).toEqual(Object.keys(situations));
    const code = runnerParts[kind].flatMap(runnerScriptLines).join('\n');
    const actions = / actions='([^']*)'/.exec(code)?.[1]?.split(' ') ?? [];
    expect(new Set(modes.map((mode) => mode.split(' ')[0]))).toEqual(
      new Set(['', '--from', ...actions]),
    );
  });

  it.for(rows)('%s', ([name = '', ...ends]) => {
    const tried = modes.filter((_, at) => ends[at] !== '-');
    expect(tried).not.toEqual([]);
    expect(scriptOutcomesOf(kind, situations[name] ?? {}, tried)).toEqual(
      ends.filter((end) => end !== '-'),
    );
  });
});

it('has reached every stop of the runner', () => {
  expect(allStops).not.toEqual([]);
  expect(allStops.filter((place) => !reachedStops.has(place))).toEqual([]);
});
