import type { Node } from '@xyflow/react';
import type { Rect } from '../../../../design/layout/rect.ts';
import type { Component, Endpoint, FailureDomainKind } from '../../../../design/model/topology.ts';
import type { PlayedShape } from '../../../../verdict/analysis/scenario/played-scene.ts';
import type { Severity } from '../../../../verdict/diagnostics/diagnostic.ts';
import type { Mark } from './preview.ts';
import type { RowColour } from '../../../../picture/drawn/table.ts';

/** State of an element on the canvas. */
export interface ShapeState extends Record<string, unknown> {
  name: string;
  severity: Severity | undefined;
  diagnosticCount: number;
  mark: Mark | undefined;
  /** Its address or name in the earlier of two compared states. */
  formerly: string | undefined;
  /** State in the simulation. Undefined if it is not affected. */
  played: PlayedShape | undefined;
  /** Whether its etcd cluster is selected. */
  inSelection: boolean;
}

export type DomainData = ShapeState & {
  kind: FailureDomainKind;
  subnets: readonly string[];
  /** Whether nothing is drawn in it, not even a grey slot. */
  empty: boolean;
  /** Whether it has no frame, because everything is in it. Its name is then in the margin. */
  frameless: boolean;
};
export type HostData = ShapeState & {
  /** Without a domain that other hosts have, too. */
  shortName: string;
  /** The start of the name that is left out while the view is zoomed out. */
  spareStart: string;
  address: string;
  /** Whether Quorate made the address up. */
  isExample: boolean;
  interface: string;
  /** Name of its hypervisor or rack, if that has no frame. */
  place: string;
  empty: boolean;
  /** Kind of the component that shares the card, because it is the only one. */
  only: Component['kind'] | undefined;
  onlyId: string | undefined;
  /** Name of that component, if it is not that of the host. */
  onlyName: string;
};
/** Many workers, or hosts without components, as one card. */
export type StackData = ShapeState & {
  kind: 'worker' | 'host';
  hosts: readonly string[];
  /** Their locations that have no frames: `esx-01`, or `21 racks`. Can be empty. */
  locations: string;
  /** How many of them have failed in the simulation. */
  down: number;
};
export type ComponentData = ShapeState & {
  kind: Component['kind'];
  /** Whether it shares the card of its host, and is only an icon there. */
  shared: boolean;
  /** Whether it has the name of its host, and is therefore drawn with its role. */
  namesake: boolean;
  /** What it runs, if its kind would mislead. */
  program: string | undefined;
  learner: boolean;
};
export type EndpointData = ShapeState & {
  kind: Endpoint['kind'];
  /** Address and port. */
  detail: string;
  /** Whether Quorate made the address up. */
  isExample: boolean;
  /** Such as `AWS load balancer`. Empty if its name is the same. */
  kindName: string;
  /** Its DNS name, or else who holds it. */
  note: string;
};
/** `needs`: how many members the API needs. */
export type ClusterData = ShapeState & { title: string; needs: string; lacks: RowColour };

export type DomainNode = Node<DomainData, 'domain'>;
export type HostNode = Node<HostData, 'host'>;
export type StackNode = Node<StackData, 'stack'>;
export type ComponentNode = Node<ComponentData, 'component'>;
export type EndpointNode = Node<EndpointData, 'endpoint'>;
export type ClusterNode = Node<ClusterData, 'cluster'>;
export type CanvasNode =
  | DomainNode
  | HostNode
  | StackNode
  | ComponentNode
  | EndpointNode
  | ClusterNode;

/**
 * Everything that the node of a shape depends on. `nodeOf` sees nothing else, so the same look
 * always gives the same node.
 */
export type Look = Pick<CanvasNode, 'id' | 'type' | 'data'> & {
  readonly parent: string | undefined;
  /** Position in the parent, and size. */
  readonly rect: Rect;
  /** The card of the host that a component shares, as seen from the component. */
  readonly card: Rect | undefined;
  /** How many shapes contain it. */
  readonly depth: number;
  readonly selected: boolean;
  /** Whether the component that shares its card is selected. The card then shows the selection. */
  readonly hasSelectedPart: boolean;
  readonly isDimmed: boolean;
  readonly isFixed: boolean;
};
