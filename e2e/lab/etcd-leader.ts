/** Finds and moves the leader of etcd through its JSON gateway, because the lab has no etcdctl. */
import { urlHost } from '../../src/design/site/site.ts';
import { kubernetesPki } from './control-plane.ts';
import type { LabHost } from './host.ts';
import type { Lab } from './lab.ts';
import { LabError } from './lab-error.ts';
import { repeatUntil } from './run.ts';

const membersOf = (lab: Lab): LabHost[] => [...lab.hosts.values()].filter(({ at }) => at.etcd);

/** Calls `member` from a master, with the API server's client certificate. */
async function callMember(lab: Lab, member: LabHost, path: string, body: object = {}) {
  const master = [...lab.hosts.values()].find(({ at }) => at.controlPlane)!;
  const identity = `${kubernetesPki}/apiserver-etcd-client`;
  const url = `https://${urlHost(member.at.address ?? '')}:2379/v3/maintenance/${path}`;
  const curl = `curl -fsSk --max-time 9 --cert ${identity}.crt --key ${identity}.key`;
  const answer = await master.sh(`${curl} -d '${JSON.stringify(body)}' ${url}`);
  return JSON.parse(answer) as { header?: { member_id: string } };
}

/** The member that says it is the leader. Each is asked on its own host, so a cut does not matter. */
export async function leaderOf(lab: Lab): Promise<LabHost | undefined> {
  for (const host of membersOf(lab)) {
    const metrics = await host.sh('curl -s --max-time 3 http://localhost:2381/metrics');
    if (/^etcd_server_is_leader 1$/m.test(metrics)) return host;
  }
  return undefined;
}

export async function moveLeader(lab: Lab, target: LabHost): Promise<void> {
  const { header } = await callMember(lab, target, 'status');
  const hasMoved = await repeatUntil(
    async () => {
      const leader = await leaderOf(lab);
      if (leader === target) return true;
      if (leader)
        await callMember(lab, leader, 'transfer-leadership', { targetID: header?.member_id });
      return undefined;
    },
    30_000,
    1000,
  );
  if (!hasMoved) throw new LabError(`${target.at.name} did not become the leader of etcd.`);
}
