import type { DiagramPart } from './parts.ts';

/** The port that the label of an endpoint states, as in `api.corp:443`. None if it states several. */
export function portInLabel({ label }: DiagramPart): { readonly port?: number } {
  const found = label.matchAll(/(?:\.[a-z\d-]+|[\s\]]):(\d{2,5})(?![\w:]|\.\d)/gi);
  const [port, other] = new Set(Array.from(found, ([, digits]) => Number(digits)));
  return port !== undefined && port > 0 && port < 65_536 && other === undefined ? { port } : {};
}
