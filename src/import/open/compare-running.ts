import { diffTopologies, type TopologyDiff } from '../../design/diff/diff-topologies.ts';
import { buildBundle } from '../../bundle/bundle.ts';
import { importConfigs, kindsOf, type GivenConfig } from '../configs/read-configs.ts';
import { message, type Localized, type Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { withIdsOf } from '../../change/same-things.ts';

export type RunningComparison =
  | {
      readonly ok: true;
      /** What the files of the design say. */
      readonly planned: Topology;
      /** What the files of the hosts say, with the ids of `planned`. */
      readonly running: Topology;
      readonly diff: TopologyDiff;
    }
  | { readonly ok: false; readonly message: Message };

const nothingAlike: Localized = {
  en: 'Nothing was compared, because the bundle of the design has none of these kinds of files. Collect the files with tools/collect.sh from the bundle.',
};

/**
 * Compares a running cluster with its design. Files never say everything, so the design is first
 * exported and read back in the same way: what only the design knows is then no difference.
 */
export async function compareRunning(
  design: Topology,
  given: readonly GivenConfig[],
): Promise<RunningComparison> {
  const found = (await importConfigs(given)).result;
  if (!found.ok) return { ok: false, message: found.failure.message };
  const own = counterparts(design, given);
  if (own.length === 0) return { ok: false, message: message(nothingAlike) };
  const wanted = (await importConfigs(own)).result;
  if (!wanted.ok) return { ok: false, message: wanted.failure.message };
  const planned = wanted.design.topology;
  const running = withIdsOf(found.design.topology, planned, new Set());
  return { ok: true, planned, running, diff: onlyKnown(diffTopologies(planned, running)) };
}

/** The exported files of the kinds and hosts that were given. */
function counterparts(design: Topology, given: readonly GivenConfig[]): readonly GivenConfig[] {
  const kinds = new Set(given.flatMap(kindsOf));
  const files = buildBundle(design, { language: 'en' }).files.flatMap(({ path, content }) =>
    path.startsWith('hosts/') ? [{ file: path, text: content }] : [],
  );
  const isGiven = (host: string): boolean =>
    given.some(({ file }) => file.split(/[/\\]/).slice(0, -1).includes(host));
  const hostOf = ({ file }: GivenConfig): string => file.split('/')[1] ?? '';
  const named = files.filter((file) => isGiven(hostOf(file)));
  // Without folders of hosts, the files can be from any of them.
  return (named.length > 0 ? named : files).filter((file) =>
    kindsOf(file).some((kind) => kinds.has(kind)),
  );
}

/** Leaves out values that only one side has: the other side's files do not tell them. */
export function onlyKnown(diff: TopologyDiff): TopologyDiff {
  const isKnown = ({ before, after }: { readonly before: unknown; readonly after: unknown }) =>
    before !== undefined && after !== undefined;
  return {
    ...diff,
    elements: diff.elements.flatMap((element) => {
      if (element.collection === 'failureDomains') return [];
      if (element.change === 'added' || element.change === 'removed') return [element];
      const fields = element.fields.filter(isKnown);
      const place = element.collection === 'components' ? element.place : null;
      if (fields.length === 0 && place === null) return [];
      return [{ ...element, fields, place, change: place === null ? 'changed' : element.change }];
    }),
    settings: diff.settings.flatMap((each) => {
      const fields = each.part === 'cluster' ? each.fields.filter(isKnown) : [];
      return fields.length === 0 ? [] : [{ ...each, fields }];
    }),
    scenarios: [],
    notes: [],
    drawnElsewhere: [],
  };
}
