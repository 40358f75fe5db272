import type { ConfigReader, Fact } from '../../import/configs/facts.ts';
import { renderMessage } from '../../design/model/message.ts';

type FactOf<Kind extends Fact['kind']> = Extract<Fact, { kind: Kind }>;

export interface ReadConfig {
  readonly facts: readonly Fact[];
  /** Notes in English, each with its line number: `12 text of the note`. */
  readonly notes: readonly string[];
  readonly of: <Kind extends Fact['kind']>(kind: Kind) => readonly FactOf<Kind>[];
}

/**
 * Reads a config with one reader.
 * @throws if the reader does not recognise or cannot read the text
 */
export function readConfig(reader: ConfigReader, text: string, file = 'file'): ReadConfig {
  if (!reader.canRead(text, file)) throw new Error(`${reader.id} does not know ${file}`);
  const reading = reader.read(text, file);
  if (!reading.ok) throw new Error(`${reading.line ?? ''} ${renderMessage(reading.message, 'en')}`);
  return {
    facts: reading.facts,
    notes: reading.notes.map(({ at, message }) => `${at.line} ${renderMessage(message, 'en')}`),
    of: <Kind extends Fact['kind']>(kind: Kind) =>
      reading.facts.filter((fact): fact is FactOf<Kind> => fact.kind === kind),
  };
}
