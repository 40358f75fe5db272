export interface ParsedReference {
  /** The name of the source: a document and section, or a description of a measurement. */
  readonly title: string;
  readonly address?: string;
}

/** Splits a source of a rule into its parts: `title: https://…`, or just a title. */
export function parseReference(reference: string): ParsedReference {
  const [, title, address] = /^(.*?):? (https:\/\/\S+)$/.exec(reference) ?? [];
  return title === undefined || address === undefined ? { title: reference } : { title, address };
}
