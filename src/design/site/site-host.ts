import type {
  Cluster,
  ControlPlane,
  EtcdMember,
  Host,
  LoadBalancer,
  Worker,
} from '../model/topology.ts';
import type { Access } from './access.ts';

/** A host in the form that config files need. */
export interface SiteHost {
  readonly host: Host;
  readonly access: Access;
  /** The imported kubeadm fields of the whole cluster. */
  readonly kubeadm?: Cluster['kubeadm'];
  /** RFC 1123 host name, unique in the design. */
  readonly name: string;
  /** Replaces `name` in commands if a change plan has two hosts with the same name. */
  readonly login?: string;
  /** Folder in the bundle: `hosts/<name>`. */
  readonly folder: string;
  /** Node address in canonical spelling. Undefined if the design has none, or an invalid one. */
  readonly address: string | undefined;
  /** All valid IP addresses of the host, in canonical form and without duplicates. */
  readonly addresses: readonly string[];
  /**
   * The host's components by kind. If it has several of one kind, the first in the document is
   * used.
   */
  readonly loadBalancer: LoadBalancer | undefined;
  readonly controlPlane: ControlPlane | undefined;
  readonly worker: Worker | undefined;
  readonly etcd: EtcdMember | undefined;
  /** True for each master of a design with kube-vip, so that one command fits all masters. */
  readonly mayRunKubeVip?: boolean;
}
