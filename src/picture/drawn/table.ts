import type { LayerKey } from '../../design/layout/layers.ts';
import type {
  ComponentKind,
  EndpointKind,
  FailureDomain,
  Host,
} from '../../design/model/topology.ts';

/**
 * A design as a table: places are columns, layers are rows, hosts are cards. Later steps set the
 * boxes. Everything else is fixed.
 */
export interface DesignTable {
  readonly columns: readonly PictureColumn[];
  readonly rows: readonly Row[];
  readonly endpoints: readonly Bar[];
  readonly links: readonly CardLink[];
  /** Regions with a frame: all if there are several, or the only one if it shows a subnet. */
  readonly regions: readonly FailureDomain[];
  /** By the id of the region. */
  readonly regionSubnets: ReadonlyMap<string, readonly string[]>;
  /** Name of the only region, if it has no frame. Otherwise empty. */
  readonly region: string;
  /** Whether the columns are places. Otherwise there is one column without a frame. */
  readonly framed: boolean;
}

/** Position and size in the picture, in pixels. */
export interface PictureBox {
  x: number;
  y: number;
  width: number;
  height: number;
}

export const emptyBox = (): PictureBox => ({ x: 0, y: 0, width: 0, height: 0 });
export const middleOf = ({ box }: Boxed): number => box.x + box.width / 2;
export const rightOf = ({ box }: Boxed): number => box.x + box.width;
export const bottomOf = ({ box }: Boxed): number => box.y + box.height;

/** Something that has a box. */
export interface Boxed {
  readonly id: string;
  readonly box: PictureBox;
}

export interface PictureColumn extends Boxed {
  /** Ids of the places. More than one if equal places are drawn as one. */
  readonly elements: readonly string[];
  readonly name: string;
  readonly subnets: readonly string[];
  /** Undefined for hosts outside all places. */
  readonly place: FailureDomain | undefined;
  /** The region around it. */
  readonly region: FailureDomain | undefined;
  readonly down: boolean;
  /** Whether other places cannot reach it. */
  readonly cut: boolean;
  /** The hypervisors or racks in it. */
  readonly inner: readonly InnerColumn[];
}

export interface InnerColumn extends Boxed {
  readonly name: string;
  readonly subnets: readonly string[];
  readonly down: boolean;
}

export interface Row {
  readonly key: LayerKey;
  readonly name: string;
  /** For example `needs 2 of 3`. Empty if the API does not need the layer. */
  readonly needs: string;
  /** For example `HAProxy, keepalived`. Can be empty. */
  readonly detail: string;
  readonly lacks: RowColour;
  /** Whether the row is above the places, across their whole width. */
  readonly above: boolean;
  /** Layers inside the cards, from the top. Empty if each host has one component. */
  readonly slots: readonly Slot[];
  readonly cards: readonly Card[];
}

export interface Slot {
  readonly key: LayerKey;
  /** Counts the slots of a layer, for hosts with several components of it. */
  readonly turn: number;
  /** Empty if the name of the row says it. */
  readonly name: string;
  readonly needs: string;
  readonly detail: string;
  readonly lacks: RowColour;
  /** Colour of the line between its cards. Undefined if there is none. */
  readonly joined: LineColour | undefined;
}

export interface Card extends Boxed {
  readonly row: LayerKey;
  /** Undefined in a row above the places. */
  readonly column: PictureColumn | undefined;
  readonly inner?: InnerColumn | undefined;
  /** More than one if equal hosts are drawn as one. */
  readonly hosts: readonly Host[];
  /** The card of each host, if there are several. */
  readonly merged?: readonly Card[];
  /** The innermost location of each host, if it has no frame. */
  readonly unframed: readonly FailureDomain[];
  /** Ids of the hosts, and of their components if these have no part of the card. */
  readonly elements: readonly string[];
  readonly kind: ComponentKind | 'host';
  readonly name: string;
  /** Small lines below the name. */
  readonly details: readonly string[];
  readonly parts: readonly CardPart[];
  readonly down: boolean;
  /** Whether it runs, but cannot serve requests. */
  readonly unusable: boolean;
  readonly dashed: boolean;
}

/** Whether a card is in the row of the masters only for its etcd member. */
export function isBesideMasters({ row, parts }: Card): boolean {
  return row === 'control-plane' && parts.length > 0 && parts.every(({ slot }) => slot !== row);
}

export function isInSlot(part: CardPart, { key, turn }: Slot): boolean {
  return part.slot === key && part.turn === turn;
}

/** A component inside a card. */
export interface CardPart {
  readonly id: string;
  /** Its id, and those of the same parts of the other hosts of the card. */
  readonly elements: readonly string[];
  readonly kind: ComponentKind;
  readonly slot: LayerKey;
  /** Counts the components of that layer on the host. */
  readonly turn: number;
  readonly text: string;
  /** Used where {@link text} needs more than one line. */
  readonly short: string;
  readonly learner: boolean;
  readonly down: boolean;
  /** Whether it runs, but cannot serve requests. */
  readonly unusable: boolean;
}

/** An API endpoint: a bar above everything that it reaches. */
export interface Bar extends Boxed {
  /** Whether the workers do not use it, because of their installer's own proxy. */
  readonly isForOutsiders: boolean;
  readonly kind: EndpointKind;
  readonly name: string;
  /** With its port. Can be empty. */
  readonly address: string;
  /** Empty unless clients use a DNS name for `address`. */
  readonly dnsName: string;
  /** Its kind, such as `AWS load balancer`. Empty if `name` is the same. */
  readonly kindName: string;
  /** `kindName` and who holds the address. It replaces `kindName` if there is room. */
  readonly note: string;
  /** `missing`: the design has no endpoint, and the bar says what clients use. */
  readonly state: 'up' | 'down' | 'missing';
}

/** The colour of the label of a row that fails requests. */
export type RowColour = 'amber' | 'red' | undefined;

export type LineColour = 'line' | 'etcdLine';

export interface CardLink {
  readonly from: Card | Bar;
  readonly to: Card;
  readonly colour: LineColour;
  /** Takes over if the others fail. */
  readonly standby: boolean;
  /** Its target cannot answer, but still gets requests. */
  readonly loses?: boolean | undefined;
  /** Where it arrives. Undefined if ports are not shown. */
  readonly port?: number | undefined;
  /** Members of one cluster: a line without an arrow. */
  readonly peers: boolean;
}
