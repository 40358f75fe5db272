import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { renderMessage, type Message } from '../../../design/model/message.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { designFromPastedHosts } from '../../../testing/edits/pasted-rows.ts';
import { loadBalancingChoices } from '../../../advice/front-choices.ts';
import { LineUser } from './line-user.ts';
import { indexWithoutAssumptions } from '../../../design/graph/stated.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { subnetsByZone } from '../../../design/graph/vip-subnets.ts';

const english = (text: Message): string => renderMessage(text, 'en');
const siteNames = ['FRA', 'MUC', 'BER', 'HAM', 'CGN'];

/** Lists of hosts in one to five sites, with one subnet for all or one for each. */
const hostList = fc
  .record({
    sites: fc.integer({ min: 1, max: 5 }),
    isRouted: fc.constantFrom(true, true, false),
    isIpv6: fc.boolean(),
    hasHypervisors: fc.boolean(),
    areBalancersTogether: fc.constantFrom(false, false, true),
    lb: fc.constantFrom(2, 2, 0, 1, 3),
    master: fc.constantFrom(3, 3, 1, 2, 5),
    etcd: fc.constantFrom(0, 3),
    worker: fc.constantFrom(0, 2),
  })
  .map(({ sites, isRouted, isIpv6, hasHypervisors, areBalancersTogether, ...counts }) => {
    const rows = Object.entries(counts).flatMap(([role, count], layer) =>
      Array.from({ length: count }, (_, at) => {
        const place = role === 'lb' && areBalancersTogether ? 0 : at % sites;
        const site = siteNames[place]!;
        const [subnet, last] = [isRouted ? place + 1 : 1, `${layer + 1}${at + 1}`];
        const address = isIpv6 ? `fd00:40:${subnet}::${last}` : `10.40.${subnet}.${last}`;
        const hypervisor = hasHypervisors ? `esx-${site}-${Math.floor(at / sites) + 1}` : '';
        return `k8s-${role}-${at + 1},${address},${role},${site},${hypervisor}\n`;
      }),
    );
    return `name,ip,role,site,hypervisor\n${rows.join('')}`;
  });

const userAfterPasting = async (list: string): Promise<LineUser> =>
  new LineUser(designFromPastedHosts(list));

/** Whether several sites have addresses, and each has its own subnet. */
function hasSubnetPerSite(design: TopologyIndex): boolean {
  const subnets = [...subnetsByZone(indexWithoutAssumptions(design)).values()].flatMap((own) => [
    ...new Set(own),
  ]);
  return subnets.length > 1 && new Set(subnets).size === subnets.length;
}

const picks = fc.array(fc.nat(11), { minLength: 30, maxLength: 30 });

it('ends green with any answers, repeats no step, and offers nothing that was denied', () => {
  const denial = countCases(3);
  return fc.assert(
    fc.property(hostList, picks, async (list, numbers) => {
      const user = await userAfterPasting(list);
      const shown = new Set<string>();
      let isVipDenied = false;
      for (const number of numbers) {
        const { edits, sentence, index: before } = user;
        const edit = edits[number % edits.length];
        if (edit === undefined) break;
        const step = [sentence, ...edits.map(({ label }) => english(label))].join();
        if (shown.has(step)) user.fail('The step comes twice');
        shown.add(step);
        // The verdict must not be `down`: one load balancer still serves the API, even if the
        // others cannot take over.
        if (user.assessment.statement.state === 'down') user.fail('The API is called down');
        const fact = user.assessment.statement.facts[0]?.fact;
        user.click(edit);
        const added = user.index.topology.endpoints.filter(({ id }) => !before.endpoints.has(id));
        if (isVipDenied && added.length > 0) {
          denial(list);
          if (added.some(({ kind }) => kind === 'vip')) user.fail('The denied VIP is back');
        }
        isVipDenied ||= fact === 'subnet' && english(edit.label) === 'Routed (layer 3)';
        const isJoined =
          user.index.topology.failureDomains.some(({ segment }) => segment) && !isVipDenied;
        if (!isJoined && hasSubnetPerSite(before) && !hasSubnetPerSite(user.index))
          user.fail('A host takes the address of its site along');
        const gone = before.topology.hosts.filter(({ id }) => !user.index.hosts.has(id));
        expect(gone.filter(({ name }) => !english(edit.label).includes(name))).toEqual([]);
      }
      if (user.assessment.statement.colour !== 'green') user.fail('The line is not green');
    }),
    { numRuns: 40 },
  );
});

it('gives each choice the verdict and the hosts that it announced, and a way on to green', () =>
  fc.assert(
    fc.property(
      hostList,
      fc.array(fc.nat(20), { minLength: 1, maxLength: 2 }),
      async (list, numbers) => {
        const user = await userAfterPasting(list);
        for (const number of numbers) {
          const names = (): string[] => user.index.topology.hosts.map(({ name }) => name);
          const before = names();
          const open = loadBalancingChoices(user.index).filter(
            ({ ruledOut, commands }) => !ruledOut && commands.length > 0,
          );
          const choice = open[number % open.length]!;
          user.click(choice);
          expect(user.sentence).toBe(english(choice.verdict.sentence));
          const changed = [...before, ...names()].filter(
            (name) => before.includes(name) !== names().includes(name),
          );
          const announced = choice.effects.map(english).join();
          expect(changed.filter((name) => !announced.includes(name))).toEqual([]);
        }
        user.reachGreen();
      },
    ),
    { numRuns: 15 },
  ));

it('offers the repair for two sites before it asks for their front', async () => {
  const rows = ['lb1,lb,A', 'lb2,lb,B', 'm1,master+etcd,A', 'm2,master+etcd,A', 'm3,master+etcd,B'];
  const user = await userAfterPasting(['name,role,site', ...rows].join('\n'));
  expect([user.assessment.statement.state, user.buttons.are]).toEqual(['fails', 'remedy']);
  user.reachGreen();
});

it('asks for the racks of new devices, and does not count them among any two hosts', async () => {
  const rows = [1, 2, 3, 4, 5].map((n) => `m${n},master+etcd,R${n}`);
  const user = await userAfterPasting(['name,role,rack', ...rows].join('\n'));
  user.click(loadBalancingChoices(user.index).find(({ front }) => front === 'external')!);
  expect(user.sentence).toMatch(
    /^Survives the loss of any two hosts or one rack \(.*\), if the “.*” devices/,
  );
  user.click(user.edits[0]!);
  expect(user.sentence).toBe(
    'Survives the loss of any two hosts or one rack (at least one of lb-1 and lb-2 must stay up)',
  );
});

it('names the real host that the button replaces in a third site', async () => {
  const rows = ['m1,10.1.0.11,A', 'm2,10.1.0.12,A', 'm3,10.2.0.11,B'].map(
    (row) => `${row},master+etcd`,
  );
  const user = await userAfterPasting(['name,ip,site,role', ...rows].join('\n'));
  user.reachGreen();
  expect(user.story.join()).toContain('Replace m2 with m4 in a new zone');
});

const routedMasters = ['fra', 'ams', 'lon'].map(
  (site, at) => `m${at + 1},master+etcd,10.${at + 1}.0.11,${site}`,
);

it.each([
  ['the button', 'fra', '10.1.0'],
  ['the button', 'fra', '10.9.0'],
  ['the user', 'ams', '10.1.0'],
  ['the user', 'ams', '10.9.0'],
])('asks for the subnet after %s has moved a load balancer (%s, %s)', async (_, site, net) => {
  const front = [`lb1,haproxy,${net}.5,fra`, `lb2,haproxy,${net}.6,${site}`, `api,vip,${net}.100,`];
  const list = ['name,role,ip,site', ...front, ...routedMasters].join('\n');
  const answered = async (answer: number): Promise<LineUser> => {
    const user = await userAfterPasting(list);
    if (site === 'fra') user.click(user.edits[0]!);
    expect(user.sentence).toContain('if fra and ams share a VLAN');
    user.click(user.edits[answer]!);
    return user;
  };
  const confirmed = await answered(0);
  confirmed.click(confirmed.edits[0]!);
  expect(confirmed.assessment.statement.colour).toBe('green');
  const denied = await answered(1);
  expect(denied.buttons.are).toBe('front');
  const ruledOut = loadBalancingChoices(denied.index).filter((each) => each.ruledOut);
  expect(ruledOut.map((each) => each.front)).toEqual(['pair', 'kubeVip']);
  denied.clickUntilDone();
  // The sites are routed, so the address that lb2 has from the masters’ network in fra cannot work.
  const isStranded = site === 'ams' && net === '10.1.0';
  expect(denied.sentence.endsWith('if lb2 gets an address in ams')).toBe(isStranded);
  expect(denied.assessment.statement.colour).toBe(isStranded ? 'amber' : 'green');
});

it('asks where the hosts are that an answer has added', async () => {
  const rows = ['lb1,lb,A', 'lb2,lb,B', 'm1,master,A', 'm2,master,B'];
  const user = await userAfterPasting(['name,role,site', ...rows].join('\n'));
  user.click(user.edits.find(({ label }) => /on other hosts/i.test(english(label)))!);
  const { etcdMembers, hosts } = user.index;
  expect(etcdMembers.map(({ host }) => hosts.get(host)?.failureDomain)).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

it.each(['', 'Ashburn'])(
  'puts both new load balancers into racks of their own (%s)',
  async (site) => {
    const rows = ['m1,master+etcd,R1', 'm2,master+etcd,R2', 'm3,master+etcd,R3'];
    const workers = [2, 2, 3, 3].map((rack, at) => `w${at},worker,R${rack}`);
    const user = await userAfterPasting(
      ['name,role,rack,site', ...[...rows, ...workers].map((row) => `${row},${site}`)].join('\n'),
    );
    user.click(loadBalancingChoices(user.index).find(({ front }) => front === 'pair')!);
    expect(user.sentence).toBe('Survives the loss of any one host or rack');
  },
);

it('offers a VIP to load balancers that share none today', async () => {
  const rows = ['lb1,lb', 'lb2,lb', ...[1, 2, 3].map((n) => `m${n},master+etcd`)];
  const user = await userAfterPasting(['name,role', ...rows].join('\n'));
  user.click(user.edits.find(({ label }) => english(label) === 'No, they don’t')!);
  expect(user.assessment.remedy?.front).toBe('pair');
});

it('offers the repair of a red verdict, and asks where etcd runs in Problems', async () => {
  const user = await userAfterPasting('name,role,site\nm1,master,A\nm2,master,A\nm3,master,B');
  user.click(loadBalancingChoices(user.index).find(({ front }) => front === 'dns')!);
  expect(user.buttons.are).toBe('remedy');
  expect(user.assessment.unknown.map(({ key }) => key).join()).toContain('etcd-placement');
  user.reachGreen();
});
