import type { TopologyIndex } from '../../graph/topology-index.ts';
import { localizedTexts, message } from '../../model/message.ts';
import { serviceIdOf, serviceWithId, type Service } from '../../services/services.ts';
import { applyCommand } from '../apply.ts';
import type { Command } from '../command.ts';
import { EditRefusal, refuseCommand } from '../definition.ts';
import { DesignDraft } from '../draft.ts';
import { newServiceName, planServiceEdit, planServiceRemoval } from '../elements/edit-service.ts';
import { commandLabel } from '../labels/describe-command.ts';

const texts = localizedTexts({
  several: 'Change {count} services',
  bySetting:
    '{name} is shown on this host because a setting contains the host’s name or address. To move the service, change that setting.',
});

/** Plans one edit of a sequence, on the design after the earlier ones. Throws `EditRefusal`. */
type Step = (index: TopologyIndex) => Command;

/** The commands of `steps`, in order. Throws `EditRefusal`. */
export function planInTurn(index: TopologyIndex, steps: readonly Step[]): Command[] {
  const draft = new DesignDraft(index);
  return steps.map((step) => {
    const command = step(draft.index);
    draft.run(command);
    const result = draft.refused ? applyCommand(draft.index.topology, command) : undefined;
    if (result?.ok === false) throw new EditRefusal(result.reason);
    return command;
  });
}

/** Adds an unnamed service: on `host`, on a new host in `failureDomain`, or else as an external one. */
export function planNewService(
  index: TopologyIndex,
  { host, failureDomain }: Partial<Record<'host' | 'failureDomain', string | undefined>>,
): Command {
  const name = newServiceName(index);
  if (host !== undefined || failureDomain === undefined)
    return planServiceEdit(index, name, { hosts: host === undefined ? [] : [host] });
  const addHost: Command = { type: 'add-host', failureDomain };
  const draft = new DesignDraft(index);
  const added = draft.create(addHost);
  if (draft.refused) return addHost;
  const run = planServiceEdit(draft.index, name, { hosts: [added] });
  return { type: 'batch', label: commandLabel(index.topology, run), commands: [addHost, run] };
}

/** The ids of the hosts that name `service` themselves. A setting can put it on others. */
export const listedHostsOf = ({ id, hosts }: Service): string[] =>
  hosts.flatMap((host) => (host.services?.some((name) => serviceIdOf(name) === id) ? host.id : []));

/** Also runs the service called `name` on `hosts`. Adds it if it is new. Throws `EditRefusal`. */
export function planAddServiceHosts(
  index: TopologyIndex,
  name: string,
  hosts: readonly string[],
): Command {
  const service = serviceWithId(index, serviceIdOf(name));
  const listed = service === undefined ? [] : listedHostsOf(service);
  return planServiceEdit(index, name, { hosts: [...listed, ...hosts] });
}

/**
 * Renames a service. One that is only a name on its hosts joins an existing service of the new name,
 * as when a second host becomes `DNS`. Throws `EditRefusal`.
 */
export function planServiceRename(index: TopologyIndex, service: Service, name: string): Command {
  const other = serviceWithId(index, serviceIdOf(name));
  if (other === undefined || other === service || service.entry || service.servers.length > 0)
    return planServiceEdit(index, service.storedName, { name });
  const commands = planInTurn(index, [
    (now) => planAddServiceHosts(now, name, listedHostsOf(service)),
    (now) => planServiceRemoval(now, service),
  ]);
  return { type: 'batch', label: commandLabel(index.topology, commands[0]!), commands };
}

/**
 * Edits the services of some hosts. A service that loses its last host is deleted, unless the user
 * has described it further. It is then external. Throws `EditRefusal`.
 */
export function planHostServices(
  index: TopologyIndex,
  hosts: readonly string[],
  added: readonly string[],
  removed: readonly Service[],
): Command {
  const leaving = new Set(hosts);
  const commands = planInTurn(index, [
    ...removed.map((service): Step => (now) => {
      const listed = listedHostsOf(service);
      const left = listed.filter((id) => !leaving.has(id));
      if (left.length === listed.length) refuseCommand(texts.bySetting, { name: service.name });
      return left.length === 0 && service.entry === undefined
        ? planServiceRemoval(now, service)
        : planServiceEdit(now, service.storedName, { hosts: left });
    }),
    ...added.map(
      (name): Step =>
        (now) =>
          planAddServiceHosts(now, name, hosts),
    ),
  ]);
  const label = message(texts.several, { count: commands.length });
  return commands.length === 1 ? commands[0]! : { type: 'batch', label, commands };
}
