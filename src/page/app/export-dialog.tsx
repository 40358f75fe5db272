import type { ReactNode } from 'react';
import { ExportPopover } from '../features/export/export-popover.tsx';
import { useZipOffer } from '../features/files/use-zip-offer.tsx';

/** Gives Export the zip of Files, because features do not import each other. */
export function ExportDialog(): ReactNode {
  return <ExportPopover zip={useZipOffer()} />;
}
