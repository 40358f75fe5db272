import type { SiteHost } from '../../design/site/site.ts';
import { printYaml, YamlMapping, type YamlValue } from '../../format/yaml.ts';
import type { Exporter } from '../exporter.ts';
import { ansibleSshVariables } from '../inventories/kubespray.ts';
import { domainChain, type TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Host } from '../../design/model/topology.ts';
import { labelOfLocation } from '../../design/site/location-labels.ts';
import { configText } from '../../format/text.ts';

const hostMapping = (hosts: readonly SiteHost[], variablesOf: (at: SiteHost) => YamlValue) =>
  new YamlMapping(hosts.map((at) => ({ key: at.name, value: variablesOf(at) })));

const ansibleGroup = (hosts: readonly SiteHost[]): YamlValue | undefined =>
  hosts.length === 0 ? undefined : { hosts: hostMapping(hosts, () => ({})) };

/**
 * One variable for each location above `host`, from the inside out, such as `rack: r1, zone: fra`.
 * Its value is the node label, or else the name without braces, which Ansible would run as a template.
 */
function locationVariables(index: TopologyIndex, host: Host): Record<string, string> {
  const variables: Record<string, string> = {};
  for (const { id, kind, name } of domainChain(index, host.failureDomain))
    variables[kind] ??= labelOfLocation(index, id) ?? configText(name).replaceAll(/[{}]/g, '');
  return variables;
}

/** `inventory.yaml`: every host with its address and locations, and one group for each role. */
export const ansibleInventoryExporter: Exporter = {
  id: 'ansible-inventory',
  title: { en: 'Inventory' },
  export: ({ index, site, header }) => {
    const all = {
      hosts: hostMapping(site.hosts, ({ address, host }) => ({
        ansible_host: address,
        ...locationVariables(index, host),
      })),
      vars: { ...ansibleSshVariables(site.access), ansible_user: site.access.user },
      children: {
        load_balancers: ansibleGroup(site.loadBalancers),
        masters: ansibleGroup(site.controlPlanes),
        etcd: ansibleGroup(site.hosts.filter(({ etcd }) => etcd !== undefined)),
        workers: ansibleGroup(site.workers),
      },
    };
    const content = printYaml([{ heading: [header], value: { all } }]);
    return { files: [{ path: 'inventory.yaml', content, mode: 0o644, syntax: 'yaml' }], notes: [] };
  },
};
