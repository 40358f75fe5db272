import type { LeftOut } from '../../design/model/provenance/left-out.ts';
import { emptyTopology } from '../../design/model/topology.ts';
import type { ImportCandidate } from '../import-candidate.ts';
import { withLeftOut } from '../left-out.ts';
import { planListPaste } from './pasted-list.ts';

/**
 * Turns the import of a host list into the design of a new cluster, so that no config files are
 * reported as missing. Any other import is returned unchanged.
 */
export function hostListAsNewDesign(candidate: ImportCandidate): ImportCandidate {
  const { result } = candidate;
  if (!result.ok || result.design.listNotes === undefined) return candidate;
  const { name, topology: read, listNotes: notes, lists = [] } = result.design;
  const { after, problem } = planListPaste(emptyTopology(name), lists, true, '', candidate.title);
  if (problem) return { ...candidate, result: { ok: false, failure: { message: problem } } };
  // The import knows the line of each omission, and has also seen the text around the rows.
  const skipped = lists.flatMap(({ rows, table }) =>
    rows.flatMap((row, at) =>
      row.isSkipped ? [row.name.toLowerCase(), ...row.addresses, ...table.rows[at]!] : [],
    ),
  );
  // A VIP or zone named `node-0` beside the host `node-1` is no missing host, nor is a refused row.
  const others = new Set(
    [...after.endpoints, ...after.failureDomains].map((each) => each.name.toLowerCase()),
  );
  for (const { kind, about } of read.checks.leftOut ?? [])
    if (kind === 'row' && about) others.add(about.toLowerCase());
  const found = (read.checks.leftOut ?? []).filter(
    ({ kind, about = '-' }) => !skipped.includes(about) && !(kind === 'host' && others.has(about)),
  );
  const addresses = new Map(
    lists.flatMap(({ rows }) => rows.map((row) => [row.name, row.addresses[0]])),
  );
  const { leftOut = [], ...checks } = after.checks;
  const topology = withLeftOut({ ...after, checks }, [
    ...found,
    ...leftOut.filter(({ about }) =>
      found.every((each) => each.about !== about && each.about !== addresses.get(about ?? '')),
    ),
  ] as LeftOut[]);
  // Omits guessed elements from the review, because the design already asks about an assumed etcd.
  const elements = result.design.elements.filter(({ confidence }) => confidence === 'sure');
  return {
    ...candidate,
    result: { ok: true, design: { ...result.design, topology, notes, elements } },
  };
}
