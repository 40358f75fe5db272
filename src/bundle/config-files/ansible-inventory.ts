import type { SiteHost } from '../../design/site/site.ts';
import { printYaml, YamlMapping, type YamlValue } from '../../format/yaml.ts';
import type { Exporter } from '../exporter.ts';
import { ansibleSshVariables } from '../inventories/kubespray.ts';

const hostMapping = (hosts: readonly SiteHost[], variablesOf: (at: SiteHost) => YamlValue) =>
  new YamlMapping(hosts.map((at) => ({ key: at.name, value: variablesOf(at) })));

const ansibleGroup = (hosts: readonly SiteHost[]): YamlValue | undefined =>
  hosts.length === 0 ? undefined : { hosts: hostMapping(hosts, () => ({})) };

/** `inventory.yaml`: every host with its address, and one group for each role. */
export const ansibleInventoryExporter: Exporter = {
  id: 'ansible-inventory',
  title: { en: 'Inventory' },
  export: ({ site, header }) => {
    const all = {
      hosts: hostMapping(site.hosts, ({ address }) => ({ ansible_host: address })),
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
