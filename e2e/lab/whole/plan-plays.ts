/** Plays that run the script of a plan. */
import { cpSync, existsSync } from 'node:fs';
import path from 'node:path';
import { auditPolicyFile } from '../../../src/design/site/api-server-settings.ts';
import { labDesignOf, writeFiles, type LabDesign } from '../design.ts';
import { bootMissing, operatorFolder } from './company.ts';
import { withSecondMaster } from './designs.ts';
import type { WholeHosts } from './hosts.ts';
import { exportPlan, runStepScript } from './scripts.ts';
import type { WholePlay, WholeStage } from './stage.ts';

/** The operator keeps the authority of external etcd, and takes it to each new folder. */
function handOverKeys(hosts: WholeHosts, from: string, to: string): void {
  const keysIn = (folder: string) => path.join(operatorFolder(hosts, folder).outside, 'pki/out');
  if (existsSync(keysIn(from))) cpSync(keysIn(from), keysIn(to), { recursive: true, force: false });
}

export function planPlay(stage: WholeStage, target: LabDesign, straight: boolean): WholePlay {
  const { design, hosts } = stage;
  const run = async (): Promise<void> => {
    const folder = exportPlan(stage, target);
    handOverKeys(hosts, design.name, folder);
    await bootMissing(hosts, target);
    await runStepScript(stage, { folder, script: 'change.sh', target, straight });
    handOverKeys(hosts, folder, target.name);
    stage.design = target;
    // The cluster must not need the hosts that have left it.
    const staying = new Set(target.site.hosts.map(({ name }) => name));
    for (const { name } of design.site.hosts) if (!staying.has(name)) await hosts.cut(name);
  };
  return { title: `Plan from ${design.name} to ${target.name}`, run };
}

const ownPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - level: RequestResponse
    resources: [{ group: '', resources: [namespaces] }]
`;

/** The operator of the design `audited` edits the audit policy, and then adds a master. */
export function ownPolicyPlays(stage: WholeStage): WholePlay[] {
  const run = async (): Promise<void> => {
    const { cluster } = stage.design.topology;
    const target = labDesignOf('audited-grown', { ...withSecondMaster(), cluster });
    await stage.hosts.sh('master-1', `cat >${auditPolicyFile}`, ownPolicy);
    writeFiles(operatorFolder(stage.hosts, target.name).outside, target.files);
    await planPlay(stage, target, true).run();
    for (const { name } of target.site.controlPlanes) {
      if ((await stage.hosts.sh(name, `cat ${auditPolicyFile}`)) !== ownPolicy)
        stage.fault(`${name} lacks the edited audit policy.`);
    }
    // Only the edited policy has this level.
    await stage.hosts.sh('master-2', 'grep -q RequestResponse /var/log/kubernetes/audit/audit.log');
  };
  return [{ title: 'A plan adds a master after an edit of the audit policy', run }];
}
