/** This file searches the imported text for clients that name one master instead of the API endpoint. */
import { hostsOf } from '../../../design/graph/domains.ts';
import { apiNameOf, directTargetIdOf } from '../../../design/graph/endpoint-target.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import { limits, type Host } from '../../../design/model/topology.ts';
import type { ImportedDesign } from '../../importer.ts';
import type { GivenConfig } from '../facts.ts';
import { kubeconfigServer } from '../kubernetes/kubelet.ts';
import { readAddressPort, shortName } from '../text/address-port.ts';
import { hostOfPath } from '../text/host-of-path.ts';
import { isDocOrExample } from './unread-files.ts';

const personalNote: Localized = {
  en: '{place}: this kubeconfig reaches the API only through the master “{name}” ({about}). The verdict covers the cluster itself, and does not count this client’s dependence on one master.',
};

/** Programs on every node. Calico has the API's address in the ConfigMap with the last name. */
const programs =
  'kube-proxy|cilium|calico|canal|(?:kube-)?flannel|kube-router|kube-ovn|antrea|weave-net|kubernetes-services-endpoint';
/** Skips the names in lists, such as that of a cluster in a kubeconfig. */
const programObject = new RegExp(`(?<!- )\\bname: ["']?(?:${programs})\\b`);
const programKubeconfig = new RegExp(
  `(?:^|/)(?:${programs})[.-](?:kubeconfig|conf)$|kube-proxy/kubeconfig`,
);

/** A master's components rightly dial their own host, and `withDialedHosts` judges the kubelet. */
const otherKubeconfig = /(?:scheduler|controller|kubelet|bootstrap)[^/]{0,40}$/;

const helmValue = /^ {0,40}k8sServiceHost: ["']?([\w.:-]+)/gm;
const variable = /\bKUBERNETES_SERVICE_HOST["']?(?::|,?\s{1,80}value:) ["']?([\w.:-]+)/g;
const server = new RegExp(kubeconfigServer, 'g');

interface Dial {
  readonly file: string;
  readonly place: string;
  /** The address or name. Nothing else is kept, because these files hold credentials. */
  readonly about: string;
  /** False for the kubeconfig of a person. */
  readonly isOfNodes: boolean;
}

/** More lines of one file would only repeat the problem. */
const mostPerFile = 20;

function dialsIn({ file, text }: GivenConfig): Dial[] {
  if (isDocOrExample(file) || !/k8sServiceHost|KUBERNETES_SERVICE_HOST|clusters"?:/.test(text))
    return [];
  const code = text.replace(/#.*/g, '');
  let end = 0;
  // Judges each YAML document and each item of a List alone, because they belong to different programs.
  const found = code.split(/^(?=---|- apiVersion:)/m).flatMap((part) => {
    const start = end;
    end += part.length;
    const isObject = /\bkind: (?:ConfigMap|DaemonSet|Pod)\b/.test(part);
    const isProgram = isObject ? programObject.test(part) : programKubeconfig.test(file);
    // The `server` by which k3s and RKE2 join is in a file without `clusters`.
    const isPersonal = !isObject && /\bclusters"?:/.test(part) && !otherKubeconfig.test(file);
    const patterns = [helmValue, ...(isProgram ? [variable, server] : isPersonal ? [server] : [])];
    return patterns.flatMap((pattern) =>
      Array.from(part.matchAll(pattern), (match) => ({
        offset: start + match.index + match[0].length,
        about: readAddressPort(match[1] ?? '').host,
        isOfNodes: isProgram || pattern === helmValue,
      })),
    );
  });
  return found.slice(0, mostPerFile).map(({ offset, ...dial }) => {
    const line = code.slice(0, offset).split('\n').length;
    return { ...dial, file, place: `${file}:${line}`.slice(-limits.name) };
  });
}

/** Whether the file says where kube-proxy or the network plugin reaches the API. */
export const hasApiAddressOfNodes = (given: GivenConfig): boolean =>
  dialsIn(given).some(({ isOfNodes }) => isOfNodes);

function isNamedBy({ name, addresses }: Host, text: string): boolean {
  const address = canonicalIp(text);
  return address ? addresses.includes(address) : shortName(name) === shortName(text);
}

/**
 * Gives the fault `dialed-by-nodes` to a master that kube-proxy or the network plugin names, and adds
 * a note for each kubeconfig of a person that names one.
 * @returns the design, and the files with such a line
 */
export function withDialedMasters(design: ImportedDesign, files: readonly GivenConfig[]) {
  const index = indexTopology(design.topology);
  const masters = hostsOf(index, index.controlPlanes);
  const api = apiNameOf(index);
  const drawn = api && index.components.get(directTargetIdOf(index))?.host;
  const dials = (masters.length > 1 ? files : []).flatMap(dialsIn).flatMap((dial) => {
    const master = masters.find((each) => isNamedBy(each, dial.about));
    // The verdict already names a master that is the API endpoint.
    if (master === undefined || master.id === drawn || dial.about === api) return [];
    // A kubeconfig serves only its host. A manifest in a master's folder serves all nodes.
    const isOwn =
      !/\.ya?ml$/.test(dial.file) && isNamedBy(master, hostOfPath(dial.file)?.names[0] ?? '');
    return isOwn ? [] : { ...dial, about: dial.about.slice(0, limits.name), master };
  });
  const hosts = design.topology.hosts.map((host) => {
    const added = dials.flatMap(({ master, isOfNodes, place, about }) =>
      master === host && isOfNodes ? { kind: 'dialed-by-nodes' as const, place, about } : [],
    );
    const faults = [...(host.faults ?? []), ...added].slice(0, limits.listEntries);
    return added.length > 0 ? { ...host, faults } : host;
  });
  const notes = dials.flatMap(({ master: { name }, isOfNodes, place, about }) =>
    isOfNodes ? [] : message(personalNote, { place, name, about }),
  );
  return {
    design: {
      ...design,
      topology: { ...design.topology, hosts },
      notes: [...design.notes, ...notes],
    },
    files: dials.map(({ file }) => file),
  };
}
