import type { DesignDraft } from '../../design/commands/draft.ts';
import { mentionsName } from '../../design/commands/table/words.ts';
import { apiComponents, hostsOf } from '../../design/graph/domains.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { joinWithAnd } from '../../design/model/wording/join-list.ts';
import { failureDomainKindNames } from '../../design/model/wording/kind-names.ts';
import { localizedTexts, message, type MessageData } from '../../design/model/message.ts';
import type { Host } from '../../design/model/topology.ts';
import { noteColumn } from '../../design/model/provenance/unknown-facts.ts';
import type { Definition, FurtherAnswer } from './definition.ts';
import {
  hostLocationOfKind,
  placeHostsByCells,
  type OpenCell,
  type PlaceKind,
} from './cell-locations.ts';
import { locationsIn } from '../../design/model/storage.ts';

const serviceTexts = localizedTexts({
  question: 'The list says “{values}”. {count|Is|Are} {names} in service?',
  condition: '{names} {count|is|are} in service',
  yes: 'In service',
});

const independenceTexts = localizedTexts({
  question: 'The list says “{values}”. {count|Does|Do} {names} run independently of {other}?',
  condition: '{names} {count|runs|run} independently of {other}',
  yes: 'Independent',
});

const groupTexts = localizedTexts({
  question: 'The list says “{values}”. Do {names} run independently of each other?',
  condition: '{names} run independently of each other',
  yes: 'Independent',
});

type Edit = (draft: DesignDraft) => void;

/**
 * Asks what a state, a remark or a note of a list means for its hosts.
 * @param resolveWith returns the edit that closes the question and then makes the given edit
 */
export function remarkQuestion(
  index: TopologyIndex,
  cells: readonly OpenCell[],
  data: MessageData,
  resolveWith: (edit?: Edit) => Edit,
): Definition {
  const { cell: remark, column } = cells[0]!;
  const hosts = [...new Set(cells.map(({ host }) => host))];
  const other = [...hostsOf(index, apiComponents(index)), ...index.topology.hosts].find(
    (host) => !hosts.includes(host) && mentionsName(remark, host.name),
  );
  const locations = locationsIn(index.topology).filter(
    ({ name, kind }) =>
      mentionsName(remark, name) &&
      hosts.some((host) => hostLocationOfKind(index, host, kind)?.name !== name),
  );
  const moves = locations.map(({ id, name }): FurtherAnswer => [
    message({ en: 'In {name}' }, { name }),
    resolveWith((draft) => {
      for (const host of hosts) draft.run({ type: 'move-host', host: host.id, failureDomain: id });
    }),
    `in-${name}`,
  ]);
  const markAsDown = (down: readonly Host[]): Edit =>
    resolveWith((draft) => {
      for (const { id, faults = [] } of down)
        draft.patch('hosts', id, { faults: [...faults, { kind: 'host-down', place: column }] });
    });
  const placeTogether = (all: readonly Host[], kind: PlaceKind): Edit => {
    const cell =
      all.flatMap((host) => hostLocationOfKind(index, host, kind)?.name ?? [])[0] ??
      `${kind}-${all[0]?.name}`;
    return resolveWith((draft) =>
      placeHostsByCells(
        draft,
        kind,
        all.map((host) => ({ host, cell })),
      ),
    );
  };
  const sameLocationAnswers = (all: readonly Host[]) =>
    (['hypervisor', 'rack', 'zone'] as const).map((kind): FurtherAnswer => [
      message({ en: 'Same {kind}' }, { kind: failureDomainKindNames[kind] }),
      placeTogether(all, kind),
      `same-${kind}`,
    ]);
  // A note such as “The first two share a box” can mean only some of its hosts.
  const groupAnswers = (): FurtherAnswer[] => [
    ...sameLocationAnswers(hosts),
    ...(hosts.length === 3 ? [2, 1, 0] : []).map((skipped): FurtherAnswer => {
      const pair = hosts.toSpliced(skipped, 1);
      const names = pair.map(({ name }) => name);
      return [
        message({ en: '{names} share a hypervisor' }, { names: joinWithAnd(names) }),
        placeTogether(pair, 'hypervisor'),
        `with-${names.join('-')}`,
      ];
    }),
    ...hosts.map((host): FurtherAnswer => [
      message({ en: '{name} is down' }, { name: host.name }),
      markAsDown([host]),
      `down-${host.name}`,
    ]),
  ];
  const rowAnswers = (): FurtherAnswer[] => [
    ...(other ? sameLocationAnswers([other, ...hosts]) : []),
    [message({ en: 'In the cluster, but down' }), markAsDown(hosts), 'down'],
    [
      message({ en: 'Not part of the cluster' }),
      resolveWith((draft) => draft.run({ type: 'remove', ids: hosts.map(({ id }) => id) })),
      'remove',
    ],
  ];
  const named = [other ?? [], locations].flat().map(({ name }) => name);
  const isGroup = column === noteColumn && hosts.length > 1;
  const texts = isGroup ? groupTexts : named.length > 0 ? independenceTexts : serviceTexts;
  return {
    question: texts.question,
    condition: texts.condition,
    data: { ...data, other: joinWithAnd(named) },
    yes: [texts.yes, resolveWith()],
    further: () => [...moves, ...(isGroup ? groupAnswers() : rowAnswers())],
  };
}
