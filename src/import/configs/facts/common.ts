/** Line in a file, from 1. */
export interface FileLine {
  readonly file: string;
  readonly line: number;
}

export interface AddressPort {
  /** An address or a name. Empty for a wildcard address. */
  readonly host: string;
  readonly port: number | undefined;
}

/**
 * The names and addresses of a host in one file, also called a clue. References that share one of
 * them mean the same host.
 */
export interface HostReference {
  readonly names: readonly string[];
  readonly addresses: readonly string[];
}

/**
 * Settings of an element that a file can contain. Ids, names and members are added by `assemble/`.
 * Unknown keys of newer documents are excluded.
 */
export type ElementSettings<T> = {
  readonly [
    Key in keyof T as string extends Key
      ? never
      : Key extends 'id' | 'kind' | 'name' | 'host' | 'members'
        ? never
        : Key
  ]?: T[Key];
};

/**
 * Like `ElementSettings`, but `Key` is required, because the verdict uses it. A reader sets the file's
 * value, the default of the configured program, or `undefined` for “unknown”. `assemble/` records
 * unknown values in the design, so that Quorate's own defaults never count as facts.
 */
export type Answered<T, Key extends keyof T> = Omit<ElementSettings<T>, Key> & {
  readonly [Each in Key]: T[Each] | undefined;
};
