import type { ControlPlane, EtcdMember, Host, LoadBalancer, Worker } from '../model/topology.ts';
import type { Access } from './access.ts';

/** A host in the form that config files need. */
export interface SiteHost {
  readonly host: Host;
  readonly access: Access;
  /** RFC 1123 host name, unique in the design. */
  readonly name: string;
  /** What commands call it instead, if a plan has another host with its name. */
  readonly login?: string;
  /** Folder in the bundle: `hosts/<name>`. */
  readonly folder: string;
  /** Node address in canonical spelling. Undefined if the design has none, or an invalid one. */
  readonly address: string | undefined;
  /** All of its addresses that are addresses, canonical, without repetition. */
  readonly addresses: readonly string[];
  /** Of several components of one kind on a host the first in the document counts. */
  readonly loadBalancer: LoadBalancer | undefined;
  readonly controlPlane: ControlPlane | undefined;
  readonly worker: Worker | undefined;
  readonly etcd: EtcdMember | undefined;
  /** True for each master of a design with kube-vip, so that one command fits all masters. */
  readonly mayRunKubeVip?: boolean;
}
