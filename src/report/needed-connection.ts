import type { FlowKind } from '../design/graph/flows.ts';
import type { PluginPort } from '../design/model/control-plane/installer.ts';
import type { Service } from '../design/services/services.ts';
import type { End } from './connection-ends.ts';
import type { DownloadServer } from './download-sources.ts';

export type Purpose =
  | FlowKind
  | DownloadServer['purpose']
  | 'clients'
  | 'admin'
  | 'vrrp'
  | 'pods'
  | 'around';

/** Connections from each end in `from` to each other end in `to`. */
export interface NeededConnection {
  readonly purpose: Purpose;
  /** The sources. Empty if they are clients outside the design. */
  readonly from: readonly End[];
  readonly to: readonly End[];
  /** The destination port. Undefined for VRRP and IP-in-IP, and if a service specifies none. */
  readonly port: number | undefined;
  /** The end of a range of ports. */
  readonly lastPort?: number;
  /** Whether the port is only the usual one. Every table must then say so. */
  readonly isAssumed?: boolean;
  /** The service that needs it. */
  readonly service?: Service | undefined;
  /** By default TCP, or VRRP if there is no port. */
  readonly protocol?: PluginPort['protocol'] | 'IP-in-IP' | 'unknown';
}

export type Front = Pick<NeededConnection, 'to' | 'port'>;
