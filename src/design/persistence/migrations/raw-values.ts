/** The items of a list in a document that the schema has not checked yet. None for any other value. */
export const listIn = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
