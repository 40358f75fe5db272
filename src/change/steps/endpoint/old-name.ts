import { onAll } from '../../../bundle/shell/remote.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import { apiAddressesForHostsFile, type ApiEndpoint } from '../../../design/site/api-endpoint.ts';
import { command, sh } from '../../../format/shell.ts';
import type { NamedChange, PlanItem } from '../../change-plan.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { changesOnHosts } from '../../output/step-changes.ts';

/**
 * Commands that add and remove a temporary `/etc/hosts` line for the API's old name. The new files
 * drop that name one step before the nodes stop using it, and DNS may not have it.
 */
export interface OldNameLine {
  readonly changes: readonly NamedChange[];
  readonly add: readonly PlanItem[];
  readonly remove: readonly PlanItem[];
}

const mark = '# old API name';

export function oldApiNameHostsEntry(
  draft: PlanDraft,
  from: ApiEndpoint,
  to: ApiEndpoint,
): OldNameLine {
  const { host: name } = from;
  const addresses = apiAddressesForHostsFile(from);
  const isLost = name !== undefined && name !== to.host && canonicalIp(name) === undefined;
  if (!isLost || addresses.length === 0) return { changes: [], add: [], remove: [] };
  const { controlPlanes, workers } = draft.site;
  const nodes = [...new Set([...controlPlanes, ...workers])].filter(
    ({ host }) => !draft.isDead(host.id),
  );
  const lines = addresses.map((address) => sh(`${address} ${name} ${mark}`)).join(' ');
  const others = command('grep', '-vF', mark, '/etc/hosts');
  return {
    changes: changesOnHosts(nodes, ['/etc/hosts']),
    add: [
      stepText(
        { en: 'Keep `{name}` in `/etc/hosts` for as long as the nodes use that name:' },
        { name },
      ),
      stepCommands(
        onAll(nodes, `kept=$(${others}) && printf "%s\\n" "$kept" ${lines} >/etc/hosts`),
      ),
    ],
    // Overwrites /etc/hosts instead of using `sed -i`, which fails in a container, where the file
    // is a mount.
    remove: [stepCommands(onAll(nodes, `kept=$(${others}) && echo "$kept" >/etc/hosts`))],
  };
}
