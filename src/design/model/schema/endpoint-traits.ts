import type { Endpoint, EndpointKind } from '../topology.ts';

type OfKind<Kind> = Extract<Endpoint, { readonly kind: Kind }>;

/** Whether the schema of a kind declares the field. Endpoints also keep unknown fields. */
type Declares<Kind, Field extends string> = unknown extends OfKind<Kind>[Field] ? false : true;

interface Traits<Kind> {
  /** The endpoint has its own `address` field. */
  readonly address: Declares<Kind, 'address'>;
  /** The address is an IP address that the user chooses, not a name that a provider assigns. */
  readonly chosenAddress: boolean;
  /**
   * The endpoint is a VIP that moves between its `members`, which are load balancers or masters.
   */
  readonly holders: Declares<Kind, 'members'>;
  /** The endpoint has `devices`: the appliances of the company's own load balancer. */
  readonly devices: Declares<Kind, 'devices'>;
  /** The endpoint can store `faults`: misconfigurations that an import found. */
  readonly faults: Declares<Kind, 'faults'>;
  /**
   * The endpoint is only a name or address: clients connect directly to the targets of its links.
   */
  readonly onlyAName: boolean;
  /** The endpoint runs outside the design's hosts, as a cloud or external load balancer. */
  readonly outside: boolean;
  /** The endpoint is itself a load balancer: it accepts and forwards connections. */
  readonly balances: boolean;
  /** The endpoint fails over between masters without needing load balancer components. */
  readonly failsOver: boolean;
  /** The endpoint can link to load balancers, and not only to masters. */
  readonly leadsToBalancers: boolean;
}

/**
 * The traits of each kind of endpoint. The compiler checks each row against the schema of its kind.
 */
const endpointTraits = {
  vip: {
    address: true,
    chosenAddress: true,
    holders: true,
    devices: false,
    faults: true,
    onlyAName: false,
    outside: false,
    balances: false,
    failsOver: false,
    leadsToBalancers: false,
  },
  'kube-vip': {
    address: true,
    chosenAddress: true,
    holders: true,
    devices: false,
    faults: true,
    onlyAName: false,
    outside: false,
    balances: false,
    failsOver: true,
    leadsToBalancers: false,
  },
  'cloud-lb': {
    address: true,
    chosenAddress: false,
    holders: false,
    devices: false,
    faults: false,
    onlyAName: false,
    outside: true,
    balances: true,
    failsOver: true,
    leadsToBalancers: true,
  },
  'external-lb': {
    address: true,
    chosenAddress: true,
    holders: false,
    devices: true,
    faults: false,
    onlyAName: false,
    outside: true,
    balances: true,
    failsOver: true,
    leadsToBalancers: true,
  },
  'node-proxy': {
    address: false,
    chosenAddress: false,
    holders: false,
    devices: false,
    faults: true,
    onlyAName: false,
    outside: false,
    balances: true,
    failsOver: true,
    leadsToBalancers: false,
  },
  dns: {
    address: false,
    chosenAddress: false,
    holders: false,
    devices: false,
    faults: false,
    onlyAName: true,
    outside: false,
    balances: false,
    failsOver: false,
    leadsToBalancers: true,
  },
  direct: {
    address: false,
    chosenAddress: false,
    holders: false,
    devices: false,
    faults: false,
    onlyAName: true,
    outside: false,
    balances: false,
    failsOver: false,
    leadsToBalancers: false,
  },
} as const satisfies { readonly [Kind in EndpointKind]: Traits<Kind> };

type Trait = keyof Traits<EndpointKind>;

export type EndpointKindWith<T extends Trait> = {
  [Kind in EndpointKind]: (typeof endpointTraits)[Kind][T] extends true ? Kind : never;
}[EndpointKind];

export type EndpointWith<T extends Trait> = OfKind<EndpointKindWith<T>>;

const rows: Readonly<Partial<Record<string, Readonly<Record<Trait, boolean>>>>> = endpointTraits;

/** Whether an endpoint kind has a trait. False for the kinds of other elements, such as masters. */
export function endpointKindHas<T extends Trait>(
  kind: string | undefined,
  trait: T,
): kind is EndpointKindWith<T> {
  return kind !== undefined && rows[kind]?.[trait] === true;
}

export function endpointKindsWith<T extends Trait>(trait: T): EndpointKindWith<T>[] {
  return Object.keys(endpointTraits).filter((kind) => endpointKindHas(kind, trait));
}

/** @__NO_SIDE_EFFECTS__ */
function endpointTraitGuard<T extends Trait>(trait: T) {
  return <Element extends { readonly kind: string }>(
    element: Element | undefined,
  ): element is Element & { readonly kind: EndpointKindWith<T> } =>
    endpointKindHas(element?.kind, trait);
}

// Ask these guards instead of listing kinds of endpoints, so that a new kind needs only its traits.
export const hasAddress = endpointTraitGuard('address');
export const hasChosenAddress = endpointTraitGuard('chosenAddress');
export const hasHolders = endpointTraitGuard('holders');
export const hasDevices = endpointTraitGuard('devices');
export const canHaveFaults = endpointTraitGuard('faults');
export const isOnlyAName = endpointTraitGuard('onlyAName');
export const isOutsideBalancer = endpointTraitGuard('outside');
export const isBalancingEndpoint = endpointTraitGuard('balances');
export const failsOverByItself = endpointTraitGuard('failsOver');
export const leadsToBalancers = endpointTraitGuard('leadsToBalancers');

/** Ids of the load balancers or masters that may hold the address of an endpoint. */
export function vipMemberIds(endpoint: Endpoint | undefined): readonly string[] {
  return hasHolders(endpoint) ? endpoint.members : [];
}
