/** A plan and its rollback on a cluster that Quorate did not install. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { labDesignOf, type LabDesign } from '../design.ts';
import { LabError } from '../lab-error.ts';
import { sleep } from '../run.ts';
import { bootMissing, operatorComputer, operatorFolder } from './company.ts';
import { withSecondMaster } from './designs.ts';
import { exportPlan, finishScript, stepsOfScript, type ScriptRun } from './scripts.ts';
import type { WholePlay, WholeStage } from './stage.ts';

const haproxyConfig = `defaults
  mode tcp
  timeout connect 5s
  timeout client 1h
  timeout server 1h
frontend shop
  bind *:8080
  mode http
  http-request return status 200 content-type text/plain string open
listen k8s
  bind *:6443
  server first 10.0.0.21:6443 check
`;

/** VRRP 2 with multicast, which Quorate's default would ignore. */
const keepalivedConfig = (priority: number): string => `vrrp_instance VI_1 {
  interface eth0
  virtual_router_id 7
  priority ${priority}
  virtual_ipaddress {
    10.0.0.10/24
  }
}
`;

/** The names in `/etc/hosts` stay, as if the operator had written them. */
const removeQuorate = `
for unit in k8s-ha-firewall.service etcd-backup.timer; do systemctl disable --now $unit || :; done
for table in lb master; do nft delete table inet k8s_ha_$table || :; done
rm -rf /etc/quorate /etc/kubernetes/kubeadm "/root/$(uname -n)"
for file in $(grep -rl '^# BEGIN quorate$' /etc); do
  rest=$(sed '/^# BEGIN quorate$/,/^# END quorate$/{/^#/d;}' "$file"); echo "$rest" >"$file"
done
grep -rlE '^[#!] Made by Quorate' /etc /usr/local/sbin | xargs -r rm
systemctl daemon-reload`;

/** Prints a name and a state in each line. `/etc/quorate` has the journal of the plan. */
const printState = `
find /etc /usr/local -path /etc/quorate -prune -o -type f -exec cksum {} + | awk '{ print $3, $1 }'
[ ! -e /etc/quorate/cluster ] || echo /etc/quorate/cluster exists
for unit in haproxy keepalived kubelet containerd k8s-ha-firewall.service etcd-backup.timer; do
  echo $unit $(systemctl show -p ActiveState -p UnitFileState -p InvocationID $unit)
done
nft list tables | awk '/k8s_ha/ { print $3, "loaded" }'`;

/** The lines of {@link printState} by host. */
type HostStates = ReadonlyMap<string, readonly string[]>;

export function handwrittenPlays(stage: WholeStage): WholePlay[] {
  const running = stage.design;
  if (running.name !== 'handwritten') throw new LabError('This play needs the design handwritten.');
  const target = labDesignOf('two-masters', withSecondMaster());
  const folder = exportPlan(stage, target);
  const run: ScriptRun = { folder, script: 'change.sh', target, straight: true };
  const readPlanFile = (name: string): string =>
    readFileSync(path.join(operatorFolder(stage.hosts, folder).outside, name), 'utf8');
  let before: HostStates = new Map();

  const rewrite = async (): Promise<void> => {
    await rewriteByHand(stage);
    await stage.settle();
    before = await readHostStates(stage, running);
  };
  const addMaster = async (): Promise<void> => {
    await bootMissing(stage.hosts, target);
    await whileShopIsAsked(stage, () => finishScript(stage, run, ''));
    stage.design = target;
    reportUnnamed(stage, before, await readHostStates(stage, running), readPlanFile('PLAN.md'));
  };
  const rollBack = async (): Promise<void> => {
    const answers = `{ echo ${target.topology.cluster.clusterName}; yes yes; }`;
    await whileShopIsAsked(stage, async () => {
      for (const { number } of stepsOfScript(readPlanFile('change.sh')).slice(1).toReversed())
        await finishScript(stage, { ...run, answers }, `--undo ${number}`);
    });
    stage.design = running;
    reportUnnamed(stage, before, await readHostStates(stage, running), '');
    const left = await stage.hosts.sh(
      'master-2',
      "grep -rl '^# Made by Quorate' /etc /usr/local/sbin || :; nft list tables | grep k8s_ha || :",
    );
    if (left !== '') stage.fault(`The rollback has left this on master-2:\n${left}`);
  };
  return [
    { title: 'The configs are written by hand', run: rewrite, startsEmpty: true },
    { title: 'A plan adds a master, and changes only what it names', run: addMaster },
    { title: 'Its rollback leaves the hosts as they were', run: rollBack },
  ];
}

async function rewriteByHand({ design, hosts }: WholeStage): Promise<void> {
  for (const { name } of design.site.hosts) await hosts.sh(name, removeQuorate);
  for (const [at, { name }] of design.site.loadBalancers.entries()) {
    await hosts.sh(name, 'cat >/etc/haproxy/haproxy.cfg', haproxyConfig);
    await hosts.sh(name, 'cat >/etc/keepalived/keepalived.conf', keepalivedConfig(100 - at));
    await hosts.sh(name, 'systemctl restart haproxy keepalived');
  }
}

async function readHostStates(stage: WholeStage, { site }: LabDesign): Promise<HostStates> {
  const settings = await stage.kubectl('-n kube-system get cm kubeadm-config -o jsonpath={.data}');
  const states = new Map([['the cluster', [`kubeadm-config ${settings}`]]]);
  for (const { name } of site.hosts)
    states.set(name, (await stage.hosts.sh(name, printState)).split('\n'));
  return states;
}

/** Reports each changed file or service that no line of `page` names together with its host. */
function reportUnnamed(stage: WholeStage, before: HostStates, after: HostStates, page: string) {
  for (const [host, old] of before) {
    const now = after.get(host) ?? [];
    const lines = [...old, ...now].filter((line) => !old.includes(line) || !now.includes(line));
    const changed = [...new Set(lines.map((line) => line.split(' ')[0] ?? ''))];
    stage.say(`  Changed on ${host}: ${changed.join(', ') || 'nothing'}`);
    const named = page.split('\n').filter((line) => line.startsWith('- ') && line.includes(host));
    const unnamed = changed.filter((name) => !named.join().includes(`\`${name}\``));
    if (unnamed.length > 0) stage.fault(`Not named, but changed on ${host}: ${unnamed.join(', ')}`);
  }
}

/** Asks the second frontend of HAProxy at the VIP every two seconds. */
async function whileShopIsAsked(stage: WholeStage, action: () => Promise<void>): Promise<void> {
  const ask = "curl -s -m 10 --noproxy '*' http://10.0.0.10:8080/ || :";
  const answers: string[] = [];
  const ended = new AbortController();
  const keepAsking = async (): Promise<void> => {
    while (!ended.signal.aborted) {
      await sleep(2000);
      answers.push(await stage.hosts.sh(operatorComputer.name, ask));
    }
  };
  await Promise.all([action().finally(() => ended.abort()), keepAsking()]);
  const failed = answers.filter((answer) => answer !== 'open').length;
  const count = `The second frontend has failed ${failed} of ${answers.length} requests.`;
  if (failed > 0) stage.fault(count);
  else stage.say(`  ${count}`);
}
