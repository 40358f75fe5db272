import { waitForVipHolders } from '../../../bundle/procedures/balancers.ts';
import { stepText, stepCommands } from '../../../bundle/shell/step.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import { message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { ApiEndpoint } from '../../../design/site/api-endpoint.ts';
import { buildSite } from '../../../design/site/site.ts';
import { PlanDraft } from '../../plan-draft.ts';
import { changedByStepKind, changesOnHosts } from '../../output/step-changes.ts';
import { planBalancerStop } from '../load-balancers/stop-balancer.ts';
import type { AddressedEndpoint } from '../../designs/intermediate-design.ts';
import { designForConfigFiles } from '../../designs/design-for-config-files.ts';
import { livingMaster } from '../../cluster-state/living-hosts.ts';
import { apiHostAndPort, waitForApiAt } from './api-responds.ts';
import {
  endpointChanges,
  vipHolderHosts,
  stopEndpoint,
  startEndpoint,
} from './endpoint-programs.ts';
import { hostsToInstall, planInstallation } from '../files/install-files.ts';
import { clientMigrationItems, undoClientMigration } from './move-clients.ts';

/**
 * A running endpoint (`old`), and the target's endpoint that takes over its VIP (`next`). See
 * `endpointReplacedBy`.
 */
export interface Handover {
  readonly old: AddressedEndpoint;
  readonly next: AddressedEndpoint;
}

/**
 * Plans the step that hands a VIP over to other hosts, another program or another port. The old and
 * new endpoint cannot run at the same time, so all other work is in earlier or later steps.
 * @param after the design in which the new endpoint has replaced the old one
 */
export function handOverVip(
  draft: PlanDraft,
  { old, next }: Handover,
  from: ApiEndpoint,
  after: Topology,
): void {
  const { now } = draft;
  const to = buildSite(indexTopology(after)).endpoint;
  const files = designForConfigFiles(draft, after);
  const installation = planInstallation(draft, files, hostsToInstall(draft, files));
  const [before, holders] = [
    vipHolderHosts(draft, now, old.id),
    vipHolderHosts(draft, after, next.id),
  ];
  const address = canonicalIp(next.address) ?? '';
  const clients = clientMigrationItems(draft, from, to);
  const oldAddress = canonicalIp(old.address) ?? address;
  const master = livingMaster(draft);
  const former = before.filter(
    ({ host }) => oldAddress !== address || holders.every((at) => at.host.id !== host.id),
  );
  draft.installed.recordStart(
    'kube-vip',
    holders.map(({ host }) => host.id),
  );
  draft.add({
    kind: 'hand-over-vip',
    title:
      oldAddress === address
        ? message(
            { en: 'Hand {address} over to the endpoint “{name}”' },
            { address, name: next.name },
          )
        : message({ en: 'Change the VIP from {old} to {address}' }, { old: oldAddress, address }),
    hosts: [...new Set([...before, ...installation.hosts].map(({ host }) => host.id))],
    after,
    changes: [
      ...installation.changes,
      ...endpointChanges(before, old),
      ...endpointChanges(holders, next),
      ...changesOnHosts(
        clients?.hosts.flatMap((id) => draft.siteHostOf(id) ?? []) ?? [],
        changedByStepKind['move-clients'],
      ),
    ],
    losesApi: true,
    warnings: [
      message(
        oldAddress === address
          ? {
              en: 'The old and new endpoints have the same address, so clients cannot reach the API during this step. To avoid this, give the new endpoint its own address.',
            }
          : {
              en: 'A master cannot run kube-vip for the old and new VIPs at once, so clients cannot reach the API until they switch to the new address.',
            },
      ),
    ],
    run: [
      ...installation.run,
      stepText({ en: 'The old endpoint releases the address, and the new one takes it over:' }),
      ...stopEndpoint(draft, now, old, old.kind === next.kind ? holders : []),
      ...startEndpoint(draft, after, next, draft.folderOf(files)),
      ...(master ? [stepCommands(waitForApiAt(master, apiHostAndPort(to)))] : []),
      ...(clients?.run ?? []),
      ...installation.record,
      ...(clients?.others ?? []),
    ],
    check: [
      stepText({ en: 'Only the new endpoint has the address, and the API responds there.' }),
      ...installation.check,
      stepCommands(
        ...(former.length > 0
          ? [waitForVipHolders(0, { address: oldAddress, holders: former })]
          : []),
        ...(holders.length > 0 ? [waitForVipHolders(1, { address, holders })] : []),
        ...(master ? [waitForApiAt(master, apiHostAndPort(to))] : []),
      ),
      ...(clients?.check ?? []),
    ],
    undo: [
      stepText({
        en: 'The next commands stop the new endpoint, restore the files, and start the old endpoint. If the address changed, revert the DNS record.',
      }),
      // The rollback of the files also stops a new keepalived.
      ...(next.kind === 'vip' ? [] : stopEndpoint(draft, after, next)),
      ...installation.undo,
      ...(old.kind === 'vip'
        ? before.flatMap((at) => planBalancerStop(draft, now, at, 'keepalived', [old]).undo)
        : []),
      ...(old.kind === 'kube-vip' ? startEndpoint(draft, now, old, '') : []),
      ...undoClientMigration(draft, from, to),
      ...installation.undoRecord,
    ],
  });
}
