import { strToU8 } from 'fflate';
import type { PDFDocument } from '@cantoo/pdf-lib';
import { plainText } from '../../../format/text.ts';
import { languageTags, type Language } from '../../../design/model/message.ts';
import type { CarriedDesign } from '../doc-format.ts';

/** Key of the design in the document information. */
const infoKey = 'QuorateTopology';

export interface PdfFacts {
  readonly title: string;
  readonly language: Language;
  readonly carried?: Pick<CarriedDesign, 'word' | 'document'> | undefined;
}

/** Adds title, language and design to a PDF, and returns its bytes. The output is deterministic. */
export async function finishPdf(
  pdf: PDFDocument,
  { title, language, carried }: PdfFacts,
): Promise<Uint8Array<ArrayBuffer>> {
  const { PDFDict, PDFName, PDFString } = await import('@cantoo/pdf-lib');
  pdf.setTitle(plainText(title), { showInWindowTitleBar: true });
  pdf.setLanguage(languageTags[language]);
  if (carried !== undefined) {
    const info = pdf.context.lookup(pdf.context.trailerInfo.Info);
    if (info instanceof PDFDict) info.set(PDFName.of(infoKey), PDFString.of(carried.word));
    await pdf.attach(strToU8(carried.document), 'topology.json', {
      mimeType: 'application/json',
      description: 'Topology: opens in Quorate',
    });
  }
  // No compressed object streams, so that the design can be found in the raw bytes.
  return Uint8Array.from(await pdf.save({ useObjectStreams: false }));
}
