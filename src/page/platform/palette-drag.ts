import { z } from '../../design/model/schema/z.ts';
import { componentKinds, endpointKinds, failureDomainKinds } from '../../design/model/topology.ts';
import type { PaletteItem } from '../store/session-store.ts';

/** Media type of a palette entry that is dragged to the canvas. */
export const paletteMimeType = 'application/x-quorate-palette+json';

const itemSchema: z.ZodMiniType<PaletteItem> = z.discriminatedUnion('make', [
  z.object({ make: z.literal('failure-domain'), kind: z.enum(failureDomainKinds) }),
  z.object({ make: z.literal('host') }),
  z.object({ make: z.literal('component'), kind: z.enum(componentKinds) }),
  z.object({ make: z.literal('endpoint'), kind: z.enum(endpointKinds) }),
]);

export function writePaletteItem(data: DataTransfer, item: PaletteItem): void {
  data.setData(paletteMimeType, JSON.stringify(item));
  data.effectAllowed = 'copy';
}

export function carriesPaletteItem(data: DataTransfer): boolean {
  return data.types.includes(paletteMimeType);
}

/**
 * Returns the dropped palette entry. Undefined for any other data, because every page can start a
 * drag.
 */
export function readPaletteItem(data: DataTransfer): PaletteItem | undefined {
  try {
    return itemSchema.safeParse(JSON.parse(data.getData(paletteMimeType))).data;
  } catch {
    return undefined;
  }
}
