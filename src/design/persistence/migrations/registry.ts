/** Converts a decoded document from one version of the format to the next. */
export interface Migration {
  /** The `apiVersion` that it reads. */
  readonly from: string;
  /** The `apiVersion` that it writes. */
  readonly to: string;
  /** Converts the document. Pure: takes and returns plain JSON values. */
  readonly up: (document: Readonly<Record<string, unknown>>) => Record<string, unknown>;
}

/** The format migrations, in order and without gaps. Empty while version 1 is the only one. */
export const migrations: readonly Migration[] = [];

/**
 * Migrates a document to the newest version. A document of an unknown version is returned
 * unchanged, and the schema rejects it.
 */
export function migrate(
  document: Readonly<Record<string, unknown>>,
  known: readonly Migration[] = migrations,
): Record<string, unknown> {
  let at: Record<string, unknown> = { ...document };
  for (const migration of known) {
    if (at['apiVersion'] === migration.from) {
      at = { ...migration.up(at), apiVersion: migration.to };
    }
  }
  return at;
}
