import { readFileSync } from 'node:fs';
import path from 'node:path';

const page = path.resolve(import.meta.dirname, '../../import/__fixtures__/ha-design.zh.md');

/** Reads the page “服务高可用设计”, a design document with four Mermaid diagrams. */
export function readSampleDocument(): string {
  return readFileSync(page, 'utf8');
}

/** The four Mermaid diagrams of the sample document `ha-design.zh.md`, unchanged. */
export function sampleDocumentDiagrams(): string[] {
  return [...readSampleDocument().matchAll(/```mermaid\n([\s\S]*?)```/g)].map(
    ([, text]) => text ?? '',
  );
}
