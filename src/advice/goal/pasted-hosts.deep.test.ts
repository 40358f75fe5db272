import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { virtualIps } from '../../design/graph/virtual-ips.ts';
import { renderMessage } from '../../design/model/message.ts';
import { conditionalVerdictText } from '../../testing/verdict/open-verdict.ts';
import { chooseDesigns } from './choose.ts';
import { describeHostRoles } from './describe-hosts.ts';
import { mayShareNetwork, usualGoal, type Goal } from './goal.ts';
import { withPastedHosts } from './pasted-hosts.ts';

function goalFrom(text: string, goal = usualGoal): Goal {
  const pasted = withPastedHosts(goal, text);
  if (!pasted.ok) throw new Error(renderMessage(pasted.message, 'en'));
  return pasted.goal;
}

it('takes hosts, zones and addresses from copied cells', () => {
  const goal = goalFrom(
    [
      'name\taddress\tzone',
      'fra-1\t10.0.1.5\tFRA',
      'muc-1\t10.0.2.5\tMUC',
      'ber-1\t10.0.3.5\tBER',
      'ber-2\t10.0.3.6\tBER',
    ].join('\n'),
  );
  expect(goal.zones.map(({ name, room }) => [name, room])).toEqual([
    ['FRA', 1],
    ['MUC', 1],
    ['BER', 2],
  ]);
  expect([goal.sharedNetwork, mayShareNetwork(goal)]).toEqual([undefined, false]);
  const [recommended] = chooseDesigns(goal);
  const told = describeHostRoles(recommended!, goal).map((each) => renderMessage(each, 'en'));
  expect(told).toEqual([
    'Masters: fra-1, muc-1, ber-1',
    'etcd: fra-1, muc-1, ber-1',
    'Not needed: ber-2',
  ]);
});

it('works with names in any script, and with the same name twice', () => {
  const goal = {
    ...goalFrom('主机一\n主机二\n主机三\n主机三'),
    survive: { ...usualGoal.survive, zones: 0 },
  };
  const [recommended] = chooseDesigns(goal);
  expect(recommended!.design.hosts.map(({ name }) => name)).toEqual(['主机一', '主机二', '主机三']);
});

it.each(['', '1.2.3.4', Array.from({ length: 9 }, (_, n) => `h${n},10.0.0.${n},z${n}`).join('\n')])(
  'explains what is wrong with %j',
  (text) => {
    const pasted = withPastedHosts(usualGoal, text);
    expect(pasted.ok ? '' : renderMessage(pasted.message, 'en')).not.toBe('');
  },
);

it('keeps the answer that the zones are routed, even within one /24', () => {
  const list = 'a1 10.4.1.11 fra\nb1 10.4.1.71 muc\nc1 10.4.1.141 ber';
  expect(mayShareNetwork(goalFrom(list))).toBe(true);
  const [recommended] = chooseDesigns(goalFrom(list, { ...usualGoal, sharedNetwork: false }));
  expect(virtualIps(indexTopology(recommended!.design))).toEqual([]);
});

it('widens no subnet of a zone around an address of another zone', () => {
  const list =
    'a1 10.4.1.11 fra\na2 10.4.65.13 fra\nb1 10.4.65.11 muc\nb2 10.4.65.12 muc\nc1 10.4.129.11 ber';
  const { design } = chooseDesigns(goalFrom(list)).find((each) => each.design.hosts.length === 5)!;
  expect(design.network.hostSubnets.filter(({ cidr }) => cidr !== '')).toEqual([]);
  expect(conditionalVerdictText(design)).toContain('if a2 gets an address in fra');
});
