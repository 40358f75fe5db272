/** A user edits at random, with typos, and then fills in only what Hosts asks for. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildDesignBundleInSteps } from '../../../bundle/design-bundle.ts';
import { readinessOf } from '../../../bundle/draft/readiness.ts';
import { networksInUse, planNetworkMove } from '../../../design/commands/elements/move-network.ts';
import { planGrowLayer } from '../../../design/commands/layers/count-layer.ts';
import { copySelectedElements } from '../../../design/commands/parts/copy-part.ts';
import {
  groupsWithoutNetwork,
  planTypedNetwork,
} from '../../../design/commands/series/typed-network.ts';
import { listPasteCommand, planListPaste } from '../../../import/open/pasted-list.ts';
import { templates } from '../../../design/model/templates/registry.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { runToEnd } from '../../../design/model/utils/run-to-end.ts';
import { parseHostList } from '../../../import/configs/tools/read-list.ts';
import { importMermaidFile } from '../../../import/mermaid/mermaid-file.ts';
import { printMarkdown } from '../../../report/blocks/print-markdown.ts';
import { handOverSections } from '../../../report/hand-over.ts';
import { designFromPastedHosts, parsePastedTable } from '../../../testing/edits/pasted-rows.ts';
import { claimsOf, StatingUser, type SiteClaim } from '../../../testing/edits/stating-user.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { importedDesign } from '../../../testing/imports/host-files.ts';
import { repairInPlace } from '../../../advice/advise.ts';
import { buildGoalDesign } from '../../../advice/goal/build.ts';
import { usualGoal } from '../../../advice/goal/goal.ts';
import { planKeepSuggestions, suggestionsIn } from './suggestions.ts';

const pick = <T>(list: readonly T[], n: number): T => list[n % list.length]!;
const wordsIn = (text: string): ReadonlySet<string> => new Set(text.match(/\w[\w.-]*\w/g));

function typeInto(user: StatingUser, what: string, n: number, m: number): void {
  const claims = claimsOf(user.index).filter(([each]) => each === what);
  if (claims.length === 0) return;
  const id = pick(claims, n)[1];
  // Every second value is first mistyped as one that another element has.
  if (m % 2 === 0) user.type(what, id, pick(claims, m / 2)[2], n % 2 === 0);
  if (m % 6 !== 0) user.type(what, id, user.freshValue(what), n % 2 === 0);
}

/** Pastes rows for new or existing hosts. Some have no name, no address or no interface. */
function pasteList(user: StatingUser, n: number, m: number): void {
  const { name, addresses } = pick(user.design.hosts, n);
  const [own, address] = [user.freshValue('name'), user.freshValue('address')];
  const text = pick(
    [
      `name,address\n${name},${address}`,
      `name,role,address\n${own},worker,${address}`,
      `name,role,address,interface\n${own},load balancer,${address},bond0`,
      `name,role,address\n${own},master,${addresses[0] ?? address}`,
      `name,role\n${own},load balancer`,
      `role,address\nworker,${address}`,
      `name,address\nWorker,${address}\nWorker,${user.freshValue('address')}`,
    ],
    m,
  );
  const list = parseHostList(parsePastedTable(text), {}, user.design);
  const before = user.index.hosts;
  const cells = new Set(text.split(/[,\n]/));
  // A row states its values only for the host that it names, adds or gives another name or address.
  const isListed = ([, id]: SiteClaim): boolean => {
    const [was, is] = [before.get(id), user.index.hosts.get(id)];
    return (
      cells.has(is?.name ?? '') ||
      was?.name !== is?.name ||
      `${was?.addresses}` !== `${is?.addresses}`
    );
  };
  user.state(
    () => user.edit(listPasteCommand(planListPaste(user.design, [list], false, text))),
    () => claimsOf(user.index).filter((claim) => cells.has(claim[2]) && isListed(claim)),
  );
}

/** Moves a network. Only an address that was stated is a stated one in the new network. */
function moveNetwork(user: StatingUser, n: number, m: number): void {
  const { index } = user;
  const from = networksInUse(index)[0] && pick(networksInUse(index), n).cidr;
  const stated = claimsOf(index).filter((it) => it[0] === 'address' && user.hasStated(it));
  if (from)
    user.state(
      () => user.edit(planNetworkMove(index, from, `10.${50 + m}.0.0/24`).command),
      () =>
        claimsOf(user.index).filter(
          ([what, id]) => what === 'address' && stated.some(([, owner]) => owner === id),
        ),
    );
}

/** Clicks “Keep the suggestions”. */
function keepAll(user: StatingUser): void {
  const kept = suggestionsIn(user.index).map(({ what, element = '', example = '' }): SiteClaim => [
    what,
    element,
    example,
  ]);
  for (const [what, , value] of kept)
    if (/api-name|backup/.test(what) || /^eth0$|example\.internal/.test(value))
      user.faults.add(`keeps the ${what} ${value}`);
  user.state(
    () => user.edit(planKeepSuggestions(user.index)),
    () => kept,
  );
  if (suggestionsIn(user.index).some(({ what }) => what === 'name'))
    user.faults.add('needs a second click for the names');
}

const kinds = ['load-balancer', 'control-plane', 'worker'] as const;
const edits: Readonly<Record<string, (user: StatingUser, n: number, m: number) => unknown>> = {
  address: (user, n, m) => typeInto(user, 'address', n, m),
  name: (user, n, m) => typeInto(user, 'name', n, m),
  interface: (user, n, m) => typeInto(user, 'interface', n, m),
  keep: (user, n) => user.open[0] && user.fillIn(pick(user.open, n)),
  keepAll,
  pasteList,
  moveNetwork,
  typeNetwork(user, _, m) {
    const [group] = groupsWithoutNetwork(user.index);
    if (group)
      user.state(() => user.edit(planTypedNetwork(user.index, group, `10.${m}.0.0/24`).command));
  },
  drop: (user, n) => user.edit({ type: 'add-component', kind: pick(kinds, n), target: {} }),
  plus(user, n) {
    const ids = user.design.components.flatMap((it) => (it.kind === pick(kinds, n) ? it.id : []));
    const grow = ids[0] && planGrowLayer(user.index, ids);
    if (grow) user.edit(grow);
  },
  duplicate(user, n) {
    const part = copySelectedElements(user.index, [pick(user.design.hosts, n).id]);
    user.edit({ type: 'paste', verb: 'duplicate', part, containers: {} });
  },
  front: (user, n) => user.switchTo('front', pick(['pair', 'kubeVip', 'onMasters', 'external'], n)),
  etcd: (user, n) => user.switchTo('placement', pick(['stacked', 'external'], n)),
  repair(user) {
    const { label, commands } = repairInPlace(user.index) ?? {};
    if (label && commands) user.edit({ type: 'batch', label, commands });
  },
};

const hostList = `role,address,zone
master,10.8.0.21,fra
master,10.8.0.22,fra
master,10.8.0.23,fra
load balancer,10.8.0.11,fra
load balancer,10.8.0.12,fra
vip,10.8.0.10,`;
const diagram = `flowchart TB
  vip[VIP 10.8.0.10] --> a[HAProxy] & b[HAProxy]
  a & b --> m1[cp1 master 10.8.0.21] & m2[Master 2] & m3[Master 3]`;
const haproxy = `frontend api
  bind *:6443
  mode tcp
  default_backend masters
backend masters
  mode tcp
  server cp1 10.8.0.21:6443 check
  server 10.8.0.22 10.8.0.22:6443 check
  server 10.8.0.23 10.8.0.23:6443 check
`;
const keepalived = `vrrp_instance VI_1 {
  interface bond0
  virtual_router_id 51
  priority 110
  unicast_src_ip 10.8.0.11
  unicast_peer {
    10.8.0.12
  }
  virtual_ipaddress {
    10.8.0.10/24
  }
}
`;

/** The designs to start from, each with the text that the user has imported. */
async function startingDesigns(): Promise<(readonly [Topology, string])[]> {
  const [drawn] = await importMermaidFile(diagram, 'drawn.mmd');
  const configs = await importedDesign([
    { file: 'haproxy.cfg', text: haproxy },
    { file: 'keepalived.conf', text: keepalived },
  ]);
  const found = buildGoalDesign(
    { ...usualGoal, sharedNetwork: true },
    { front: 'own-hosts', masters: [1, 1, 1], etcd: [0, 0, 0], balancers: [1, 1, 0] },
  );
  return [
    ...templates.filter(({ good }) => good).map(({ build }) => [build(), ''] as const),
    [found, ''],
    [designFromPastedHosts(hostList), hostList],
    [(drawn?.result.ok && drawn.result.design.topology) as Topology, diagram],
    [configs!, haproxy + keepalived],
  ];
}

/** The part of the Document that asks other teams for machines, addresses and connections. */
const requestOf = ({ index }: StatingUser): string =>
  printMarkdown(handOverSections(index, 'en'), 'en');

/** Fills in what Hosts asks for, and reads the zip. Returns whether that is ready. */
function finishAndRead(user: StatingUser, seen: Set<string>): boolean {
  for (let left = 90; left > 0 && user.open[0]; left -= 1) {
    if (suggestionsIn(user.index).length > 3) keepAll(user);
    else user.fillIn(user.open[0]);
  }
  const zip = runToEnd(buildDesignBundleInSteps(user.design, 'en', { download: 'configs' }));
  if (readinessOf(zip) !== 'ready') return false;
  for (const claim of claimsOf(user.index))
    if (!user.hasStated(claim)) user.faults.add(`ready with the made-up ${claim.join(' ')}`);
  // The name of a role or of an endpoint needs no confirmation, and an id is only in the design file.
  const { components, endpoints } = user.design;
  const allowed = new Set([
    ...user.statedValues,
    ...[...components, ...endpoints].map(({ name }) => name),
  ]);
  const texts = [
    ...zip.files.filter(({ path }) => path !== 'topology.json'),
    { path: 'the request', content: requestOf(user) },
  ];
  for (const { path, content } of texts)
    for (const word of wordsIn(content))
      if ((seen.has(word) && !allowed.has(word)) || /example\.internal|^region-1$/.test(word))
        user.faults.add(`${path} has ${word}`);
  return true;
}

const steps = fc.array(fc.tuple(fc.constantFrom(...Object.keys(edits)), fc.nat(40), fc.nat(40)), {
  maxLength: 8,
});

it('puts only stated values into a ready zip and a request, and confirms no other value', async () => {
  const [starts, count] = [await startingDesigns(), countCases()];
  await fc.assert(
    fc.property(fc.nat(starts.length - 1), steps, (at, all) => {
      const [design, imported] = starts[at]!;
      const user = new StatingUser(design);
      user.record(claimsOf(user.index).filter(([, , value]) => wordsIn(imported).has(value)));
      // All addresses and names that the design has ever had. Scripts name `eth0` for other reasons.
      const seen = new Set<string>();
      const look = (): void => {
        for (const [what, , value] of claimsOf(user.index))
          if (what !== 'interface') seen.add(value);
      };
      look();
      for (const [edit, n, m] of all) {
        edits[edit]!(user, n, m);
        look();
      }
      // Even the request for a draft has no made-up address.
      const request = wordsIn(requestOf(user));
      expect(request).toContain('Machines');
      for (const [what, , value] of claimsOf(user.index))
        if (what === 'address' && request.has(value) && !user.statedValues.has(value))
          user.faults.add(`the request for a draft has ${value}`);
      if (finishAndRead(user, seen)) count([at, all]);
      expect([...user.faults]).toEqual([]);
    }),
    {
      numRuns: Math.max(15, fc.readConfigureGlobal().numRuns ?? 0),
      // A row without a name has the address that is suggested for another host.
      examples: [
        [
          0,
          [
            ['address', 1, 1],
            ['pasteList', 0, 5],
          ],
        ],
      ],
    },
  );
});
