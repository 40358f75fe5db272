import type { LayerKey } from '../../design/layout/layers.ts';
import type {
  ComponentKind,
  EndpointKind,
  FailureDomain,
  Host,
} from '../../design/model/topology.ts';

/**
 * A design as a table: locations (places) are columns, layers are rows, and hosts are cards. Only
 * the boxes are mutable, and the layout sets them.
 */
export interface DesignTable {
  readonly columns: readonly PictureColumn[];
  readonly rows: readonly Row[];
  readonly endpoints: readonly Bar[];
  readonly links: readonly CardLink[];
  /** The pairs of zones whose link is cut. */
  readonly cutLinks: readonly (readonly string[])[];
  /** Whether the hosts of two cards run, but cannot reach each other. */
  readonly isCut: (one: Card, other: Card) => boolean;
  /** Whether an etcd member is drawn that cannot reach its leader. */
  readonly hasLeaderless: boolean;
  /** Regions with a frame: all if there are several, or the only one if it shows a subnet. */
  readonly regions: readonly FailureDomain[];
  /** The subnets to show for each region, by region id. */
  readonly regionSubnets: ReadonlyMap<string, readonly string[]>;
  /** Name of the only region, if it has no frame. Otherwise empty. */
  readonly region: string;
  /**
   * Whether each column is a location with a frame. Otherwise there is one column without a frame.
   */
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

export interface Boxed {
  readonly id: string;
  readonly box: PictureBox;
}

export interface PictureColumn extends Boxed {
  /** Ids of the column's failure domains. More than one if equal ones are drawn as one column. */
  readonly elements: readonly string[];
  readonly name: string;
  readonly subnets: readonly string[];
  /**
   * The failure domain that the column shows. Undefined for the column of hosts that are in none.
   */
  readonly place: FailureDomain | undefined;
  /** The region around it. */
  readonly region: FailureDomain | undefined;
  readonly down: boolean;
  /** Whether a simulated partition disconnects it from other locations. */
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
  /** Whether the row is drawn above the location columns, across their whole width. */
  readonly above: boolean;
  /** Layers inside the cards, from the top. Empty if each host has one component. */
  readonly slots: readonly Slot[];
  readonly cards: readonly Card[];
}

export interface Slot {
  readonly key: LayerKey;
  /**
   * The index among the slots of the same layer. Above 0 only if a host has several components of
   * that layer.
   */
  readonly turn: number;
  /** The slot's label in the margin. Empty if another label already names its layer. */
  readonly name: string;
  readonly needs: string;
  readonly detail: string;
  readonly lacks: RowColour;
  /**
   * The colour of the thick line that connects this slot across the cards. Undefined if there is
   * none.
   */
  readonly joined: LineColour | undefined;
}

export interface Card extends Boxed {
  readonly row: LayerKey;
  /** Undefined in the row above the columns. */
  readonly column: PictureColumn | undefined;
  readonly inner?: InnerColumn | undefined;
  /** The hosts that the card shows. More than one if equal hosts were merged. */
  readonly hosts: readonly Host[];
  /** For a card of several hosts, the original cards that were merged. */
  readonly merged?: readonly Card[];
  /** The innermost location of each host, if it has no frame. */
  readonly unframed: readonly FailureDomain[];
  /** Ids of the hosts, and of their components unless these are drawn as `parts`. */
  readonly elements: readonly string[];
  readonly kind: ComponentKind | 'host';
  readonly name: string;
  /** Small lines below the name. */
  readonly details: readonly string[];
  /** The names of the services on its hosts. */
  readonly services: readonly string[];
  /** Replaces `name` as the title, if the host has services but no role. See `cardTexts`. */
  readonly serviceTitle: string;
  /** Small lines about its services, below the details. */
  readonly serviceLines: readonly string[];
  readonly parts: readonly CardPart[];
  readonly down: boolean;
  /** Whether it runs, but cannot serve requests. */
  readonly unusable: boolean;
  readonly dashed: boolean;
}

/** Whether a card is in the masters' row without running a master, as an etcd-only host is. */
export function isNonMasterInMasterRow({ row, parts }: Card): boolean {
  return row === 'control-plane' && parts.length > 0 && parts.every(({ slot }) => slot !== row);
}

export function isInSlot(part: CardPart, { key, turn }: Slot): boolean {
  return part.slot === key && part.turn === turn;
}

/** A component inside a card. */
export interface CardPart {
  readonly id: string;
  /**
   * The component's id. On a merged card, also those of the matching components of the other hosts.
   */
  readonly elements: readonly string[];
  readonly kind: ComponentKind;
  readonly slot: LayerKey;
  /** The index among the host's components of the same layer. Matches `Slot.turn`. */
  readonly turn: number;
  readonly text: string;
  /** A shorter label, used if {@link text} does not fit on one line. */
  readonly short: string;
  readonly learner: boolean;
  readonly down: boolean;
  /** Whether it runs, but cannot serve requests. */
  readonly unusable: boolean;
}

/** An API endpoint: a bar above everything that it reaches. */
export interface Bar extends Boxed {
  /**
   * Whether only clients outside the cluster use the endpoint, because workers use their
   * installer's local proxy.
   */
  readonly isForOutsiders: boolean;
  readonly kind: EndpointKind;
  readonly name: string;
  /** The endpoint's address with its port. Can be empty. */
  readonly address: string;
  /** The DNS name that clients use for `address`. Empty if there is none. */
  readonly dnsName: string;
  /** Its kind, such as `AWS load balancer`. Empty if `name` is the same. */
  readonly kindName: string;
  /** `kindName` and who holds the address. It replaces `kindName` if there is room. */
  readonly note: string;
  /** What the verdict takes as given, such as `assumed redundant`. It stands below `note`. Can be empty. */
  readonly premise: string;
  /** `missing`: the design has no endpoint, and the bar says what clients use. */
  readonly state: 'up' | 'down' | 'missing';
}

/**
 * The warning colour of a row's label, if the layer loses requests or has too few components up.
 */
export type RowColour = 'amber' | 'red' | undefined;

export type LineColour = 'line' | 'etcdLine';

export interface CardLink {
  readonly from: Card | Bar;
  readonly to: Card;
  readonly colour: LineColour;
  /** Whether the link carries traffic only after a failover. It is drawn dashed. */
  readonly standby: boolean;
  /** Its target cannot answer, but still gets requests. */
  readonly loses?: boolean | undefined;
  /** The target's port. Undefined if ports are not shown. */
  readonly port?: number | undefined;
  /** Whether the link joins members of one etcd cluster. It then has no arrowhead. */
  readonly peers: boolean;
}
