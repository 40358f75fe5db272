/** What a verdict needs from the network is either specified and shown, or asked. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { thirdZoneOffers } from '../../design/commands/offers/families/third-zone.ts';
import { possibleOffers } from '../../design/commands/offers/offer.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage, type Message } from '../../design/model/message.ts';
import { templateById, templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { isRecord } from '../../design/model/utils/is-record.ts';
import { captionOf } from '../../picture/files/drawn/caption.ts';
import { hostNetworksOf } from '../../report/host-networks.ts';
import { typeAddress } from '../../testing/designs/sketch.ts';
import { requirementsFor } from '../../report/requirements.ts';
import { designFromPastedHosts } from '../../testing/edits/pasted-rows.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { bestRepair } from '../../advice/advise.ts';
import { judge } from '../judge/judge.ts';
import { allGuessedFacts } from '../statement/place-facts.ts';
import { describeNeeds } from '../statement/statement.ts';
import { correctionsOf, yesToBothOf } from './network-answers.ts';
import { questionOf } from './questions.ts';

const en = (text: Message | undefined): string => (text ? renderMessage(text, 'en') : '');
const verdictOf = (design: Topology) => judge(indexTopology(design));

/** A pasted list with a master in each of `sites`, and a load balancer in the first two. */
function listWith(sites: readonly string[], arrays: readonly string[] = [], workers = 0): Topology {
  const rows = [
    ...sites.map(
      (site, at) => `cp${at},10.3.0.2${at},master+etcd,${site},${arrays[at] ?? 'local'}`,
    ),
    ...[...new Set(sites)]
      .slice(0, 2)
      .map((site, at) => `lb${at},10.3.0.1${at},haproxy,${site},local`),
    ...sites.slice(0, workers).map((site, at) => `w${at},10.3.0.4${at},worker,${site},local`),
  ];
  return designFromPastedHosts(
    `name,ip,role,site,datastore\n${rows.join('\n')}\napi,10.3.0.9,vip,,`,
  );
}

const threeSites = ['fra', 'muc', 'ber'];

it('keeps asking about the links, whatever the other answers are', async () => {
  const arrays = fc.array(fc.constantFrom('san-1', 'san-2', 'local'), { minLength: 3 });
  await fc.assert(
    fc.property(
      arrays,
      fc.nat(3),
      fc.array(fc.nat(), { minLength: 5 }),
      (disks, workers, choices) => {
        let design = listWith(threeSites, disks, workers);
        for (const choice of choices) {
          const index = indexTopology(design);
          const facts = allGuessedFacts(index);
          expect(facts.map(({ fact }) => fact)).toContain('line');
          expect(judge(index).colour).not.toBe('green');
          const answers = facts.flatMap((each) =>
            each.fact === 'line' ? [] : (questionOf(index, each)?.answers ?? []),
          );
          const answer = answers[choice % answers.length];
          if (answer === undefined) break;
          design = runCommands(design, ...answer.commands);
        }
      },
    ),
    { numRuns: 25 },
  );
});

it('answers both questions with one edit, and then shows both needs', () => {
  const index = indexTopology(listWith(threeSites));
  expect(en(judge(index).condition)).toBe(
    'if fra and muc share a VLAN, and there are independent links between fra, muc and ber',
  );
  const answered = verdictOf(
    runCommands(index.topology, ...yesToBothOf(index, judge(index).facts)!.commands),
  );
  expect([answered.colour, en(describeNeeds(answered))]).toEqual([
    'green',
    'Needs one VLAN across fra and muc, and independent links between fra, muc and ber',
  ]);
});

const withNeeds = templates.filter((each) => verdictOf(each.build()).needs.length > 0);

it('gives each green template on premises both needs, or only links with a DNS name', () => {
  expect(
    withNeeds.map(({ id }) => [id, verdictOf(templateById(id)!.build()).needs.length]),
  ).toEqual([
    ['stacked-3-zones', 2],
    ['external-5-5-3-zones', 2],
    ['stacked-5-2-2-1', 2],
    ['two-sites-witness', 1],
    ['lb-on-masters', 2],
  ]);
});

it.each(withNeeds)('shows the needs of $id in the picture and in Requirements', ({ build }) => {
  const index = indexTopology(build());
  expect(captionOf(index, { language: 'en' }).verdict).toContain(en(describeNeeds(judge(index))));
  const requests = requirementsFor(index, 'network').flatMap((each) =>
    isRecord(each) && 'text' in each ? en(each as Message) : [],
  );
  for (const { what } of judge(index).needs)
    expect(requests.join('\n')).toContain(en(what).replace('one VLAN', 'one layer-2 network'));
});

it('asks for one VLAN in the verdict and in Requirements while addresses are being typed', () => {
  const design = [
    ['vip-1', '172.22.8.100'],
    ['host-master-1', '172.22.8.31'],
    ['host-master-3', '172.22.8.35'],
  ].reduce(
    (before, [id = '', address = '']) => typeAddress(before, id, address),
    templateById('stacked-3-zones')!.build(),
  );
  expect(en(describeNeeds(verdictOf(design)))).toContain('VLAN across zone-a, zone-b and zone-c');
  expect(hostNetworksOf(indexTopology(design)).map(({ sites }) => sites.length)).toEqual([3]);
});

it.each(withNeeds)('ends the green of $id with each correction of a need', ({ build }) => {
  const index = indexTopology(build());
  const colours = judge(index).needs.map((need) =>
    correctionsOf(index, need).map(
      ({ commands }) => verdictOf(runCommands(index.topology, ...commands)).colour,
    ),
  );
  // A template with a DNS name needs no VLAN.
  const hasVip = index.topology.endpoints.some(({ kind }) => kind === 'vip');
  expect(colours).toEqual([['red'], Array.from({ length: 6 }, () => 'red')].slice(hasVip ? 0 : 1));
});

it('specifies only the links of the third zone that a repair adds, and says so', () => {
  const before = listWith(['fra', 'muc', 'fra']);
  const repair = bestRepair(indexTopology(before))!;
  const after = runCommands(before, ...repair.commands);
  const [fra, muc, added] = after.failureDomains;
  expect([fra, muc, added?.ownLines]).toEqual([...before.failureDomains, true]);
  expect(repair.cost.map(en)).toContain(
    `Assumes that ${added?.name} has independent links to fra and muc`,
  );
  expect(en(verdictOf(after).condition)).toMatch(/ there are direct links between fra and muc$/);
  expect(en(describeNeeds(verdictOf(after)))).toBe(
    `Needs independent links from ${added?.name} to fra and muc`,
  );
});

it('keeps a single uplink when it adds a third zone, unless a step of its own orders a second link', () => {
  const listed = listWith(['fra', 'muc', 'fra']);
  const [fra, muc] = listed.failureDomains;
  const patch = { through: fra!.id };
  const before = runCommands(listed, {
    type: 'update-element',
    collection: 'failureDomains',
    id: muc!.id,
    patch,
  });
  const index = indexTopology(before);
  const [offer] = possibleOffers(index, thirdZoneOffers(index));
  expect(runCommands(before, ...offer!.commands).failureDomains.slice(0, 2)).toEqual(
    before.failureDomains,
  );
  expect(bestRepair(index)?.moves.map(en)).toContainEqual(
    expect.stringMatching(/^Add a link from muc to /),
  );
});

it('makes the template with two zones green with one repair', () => {
  const repair = bestRepair(indexTopology(templateById('bad-two-zones-2-1')!.build()));
  expect(repair?.verdict.colour).toBe('green');
});

it('asks about the links of a zone that the user adds to a template', () => {
  const design = runCommands(templateById('stacked-5-2-2-1')!.build(), {
    type: 'add-failure-domain',
    kind: 'zone',
    name: 'ham',
  });
  const failureDomain = design.failureDomains.at(-1)!.id;
  const moved = runCommands(design, { type: 'move-host', host: 'host-master-1', failureDomain });
  expect(en(verdictOf(moved).condition)).toContain(
    'ham has independent links to zone-a, zone-b and zone-c',
  );
});
