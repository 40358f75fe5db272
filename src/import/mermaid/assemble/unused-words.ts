import { describeQuote, truncateList } from '../../../design/model/provenance/left-out.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import type { ImportedDesign } from '../../importer.ts';
import { withLeftOut } from '../../left-out.ts';
import { maskedLine } from '../shapes/label-readings.ts';
import { listedNames } from '../shapes/labels.ts';
import { addressesInLabel, roleWordOf, toPaddedWords } from '../shapes/roles.ts';
import { originalShapeIdOf } from '../simplify/drawing.ts';
import { isCertainDiagram } from './certainty.ts';
import type { DrawnHost } from './places.ts';
import type { Recognised } from './recognised.ts';

/** A word, or a word with its number, as in `rack 3`. */
const term = /\p{L}{1,40} (?:\d{1,3}|[A-Z])(?![^\s,)])|[\p{L}\p{N}][\p{L}\p{N}._-]*/gu;
/** Numbers, sizes, programs and parts of roles. */
const harmless =
  /^(?:\d*|[acksvx台核]|[mgt]i?b?|v?cpu|core|ram|disk|ssd|nvme|ip|port|tcp|priority|kube(?:rnetes|adm)?|rke|talos|docker|ubuntu|api|control|plane|manager|proxy|load|balancer|node|server|host|vm|agent|member|learner|stacked|embedded|cluster|集群|container|runtime|sched|localhost|and|also|兼作|节点)s?$/;
const mayBeHypervisor = /^ (?:node|server|host|vm|cluster|节点) (?:\d+|[a-z]) $/;
const vrrpState = /^(?:backup|active|standby|primary|secondary|[主备]用?)$/;

/** Names the hosts whose labels have unused words. These can be passwords, so none is stored. */
export function withUnusedWords(recognised: Recognised, design: ImportedDesign): ImportedDesign {
  if (isCertainDiagram(recognised)) return design;
  const { drawing, hosts, name: place } = recognised;
  const { vertices, boxes } = drawing.original;
  const drawn = hosts.flatMap((host) =>
    [host.box?.id ?? [], ...host.parts.map(({ shapes }) => shapes)]
      .flat()
      .map((id) => ({ host, shape: originalShapeIdOf(drawing, id) })),
  );
  const found = [...groupBy(drawn, ({ shape }) => shape)].flatMap(([shape, [{ host }]]) => {
    const label = vertices.get(shape)?.label ?? boxes.get(shape)?.title ?? '';
    const quote = unusedTerms(label, host).join(' ');
    return quote ? { about: host.name, quote } : [];
  });
  const quotes = [...groupBy(found, ({ quote }) => quote)].flatMap(
    ([quote, same]) =>
      describeQuote({
        kind: 'label-words',
        about: truncateList(same.map(({ about }) => about)).join(', '),
        quote,
      }) ?? [],
  );
  const points = found.map(({ about }) => ({ kind: 'label-words', place, about }) as const);
  return { ...design, topology: withLeftOut(design.topology, points), requests: quotes };
}

function unusedTerms(label: string, { drawnName, parts }: DrawnHost): string[] {
  const named = toPaddedWords([drawnName, ...listedNames(label)].join());
  const isBalancer = parts.some(({ kind }) => kind === 'load-balancer');
  const isKnown = (word: string): boolean =>
    harmless.test(word.replace(roleWordOf(word)?.word ?? '', '')) ||
    (isBalancer && vrrpState.test(word));
  const line = maskedLine(label.replaceAll('\n', '  '));
  const rest = addressesInLabel(line).reduce((text, each) => text.replace(each, '/'), line);
  return (rest.match(term) ?? []).filter((each) => {
    // The host's name can have a DNS suffix.
    if (named.includes(toPaddedWords(each.split('.')[0]!))) return false;
    const words = toPaddedWords(each);
    return mayBeHypervisor.test(words) || !words.split(' ').every(isKnown);
  });
}
