import { message, localizedTexts } from '../../design/model/message.ts';
import { scenarioAfter } from '../../verdict/analysis/scenario/scenario-steps.ts';
import type { Scenario } from '../../verdict/analysis/verdict.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { ScenarioStep } from '../../design/model/topology.ts';
import { CliError } from '../cli-error.ts';
import { textOption, type CliCommand, type OptionValues } from '../command.ts';
import { resolveElement, resolveLocationOrHost, resolveScenario } from '../names.ts';
import { nonEtcdDatastoreMessage } from '../../design/graph/sketch.ts';
import { asSentences } from '../../verdict/statement/statement.ts';

const texts = localizedTexts({
  partition: '--partition does not work with --scenario. Use --cut or --isolate.',
  cut: '--cut {pair}: specify two failure domains or hosts, e.g. --cut zone-a,zone-b.',
});

/** Options that choose failures and partitions. */
export const scenarioOptions: CliCommand['options'] = {
  fail: { type: 'string', multiple: true },
  cut: { type: 'string', multiple: true },
  isolate: { type: 'string', multiple: true },
  partition: { type: 'string' },
  scenario: { type: 'string' },
};

/** The chosen scenario: everything at once, or a saved scenario step by step. */
export interface RequestedScenario {
  readonly scenario: Scenario;
  /**
   * The steps of `--scenario`, followed by one for `--fail` and one for each `--cut` or
   * `--isolate`. Null without `--scenario`.
   */
  readonly steps: readonly ScenarioStep[] | null;
}

/**
 * Reads the scenario options. Throws CliError for an unknown name, and if `--scenario` is combined
 * with `--partition`.
 */
export function scenarioFromOptions(
  index: TopologyIndex,
  options: OptionValues,
): RequestedScenario {
  assertEtcdDatastore(index);
  const failed = commaListOption(options, 'fail').map((argument) =>
    resolveElement(index, argument),
  );
  const cuts = parseNetworkCuts(index, options);
  const partition = parseNetworkPartition(index, textOption(options, 'partition'));
  const saved = textOption(options, 'scenario');
  if (saved === undefined) {
    const scenario = {
      failed,
      ...(cuts.length > 0 && { cuts }),
      ...(partition !== undefined && { partition }),
    };
    return { scenario, steps: null };
  }
  if (partition !== undefined) {
    throw new CliError(message(texts.partition));
  }
  const steps: ScenarioStep[] = [
    ...resolveScenario(index, saved).steps,
    ...(failed.length > 0 ? [{ action: 'fail' as const, targets: failed }] : []),
    ...cuts.map((targets) => ({ action: 'cut' as const, targets: [...targets] })),
  ];
  return { scenario: scenarioAfter(steps), steps };
}

function parseNetworkCuts(index: TopologyIndex, options: OptionValues): (readonly string[])[] {
  const pairs = repeatedOption(options, 'cut').map((pair) => {
    const places = splitAtCommas(pair).map((name) => resolveLocationOrHost(index, name));
    if (places.length !== 2) {
      throw new CliError(message(texts.cut, { pair }));
    }
    return places;
  });
  const alone = commaListOption(options, 'isolate').map((name) => [
    resolveLocationOrHost(index, name),
  ]);
  return [...pairs, ...alone];
}

function parseNetworkPartition(
  index: TopologyIndex,
  text: string | undefined,
): readonly (readonly string[])[] | undefined {
  return text
    ?.split('|')
    .map((side) => splitAtCommas(side).map((name) => resolveLocationOrHost(index, name)));
}

function commaListOption(options: OptionValues, name: string): string[] {
  return repeatedOption(options, name).flatMap(splitAtCommas);
}

function repeatedOption(options: OptionValues, name: string): string[] {
  const value = options[name];
  return Array.isArray(value) ? value.map(String) : [];
}

function splitAtCommas(list: string): string[] {
  return list.split(',').filter((part) => part !== '');
}

/**
 * Throws CliError if the datastore is not etcd, because every simulation would then report a false
 * outage.
 */
export function assertEtcdDatastore(index: TopologyIndex): void {
  const reason = nonEtcdDatastoreMessage(index);
  if (reason !== undefined) throw new CliError(asSentences([reason]));
}
