import type { InstallerId } from '../../../design/model/installer.ts';
import type { ConfigReader } from '../facts.ts';

/** A group or a variable of an inventory, in INI or YAML. */
const named = (names: string): RegExp =>
  new RegExp(String.raw`^[ \t]*(?:\[(?:${names})(?::\w+)?\]|(?:${names})[ \t]*[:=])`, 'm');

/** What gives an installer away in a list of nodes or an inventory. All marks of a row must be there. */
const marks: readonly (readonly [InstallerId, ...RegExp[]])[] = [
  ['rke2', /\bv1\.\d+\.\d+\+rke2r\d/],
  ['k3s', /\bv1\.\d+\.\d+\+k3s\d/],
  ['k0s', /\bv1\.\d+\.\d+\+k0s\b/],
  ['talos', /\bTalos \(v\d/],
  ['rke2', named(String.raw`rke2_\w+`)],
  ['k3s', named(String.raw`k3s_\w+`)],
  ['kubeasz', named('ex_lb|ex-lb|CLUSTER_NETWORK'), named('CLUSTER_CIDR')],
  ['kubeasz', named('K8S_VER'), named('MASTER_CERT_HOSTS|SANDBOX_IMAGE')],
  [
    'kubespray',
    named(
      'loadbalancer_apiserver(?:_localhost)?|apiserver_loadbalancer_domain_name|kube_(?:service_addresses|pods_subnet|network_plugin)|etcd_deployment_type',
    ),
  ],
  ['kubespray', named('kube_control_plane'), named('kube_node'), named('etcd')],
];

/** Makes a reader of files that many installers have also say whose file it is. */
export function namingInstaller(reader: ConfigReader): ConfigReader {
  return {
    ...reader,
    read: (text, file, ...more) => {
      const reading = reader.read(text, file, ...more);
      const [installer] = marks.find(([, ...all]) => all.every((mark) => mark.test(text))) ?? [];
      if (!reading.ok || installer === undefined) return reading;
      const at = reading.facts[0]?.at ?? { file, line: 1 };
      return {
        ...reading,
        facts: [...reading.facts, { kind: 'cluster', at, settings: { installer } }],
      };
    },
  };
}
