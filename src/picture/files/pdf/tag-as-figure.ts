import type { PDFDocument, PDFPage } from '@cantoo/pdf-lib';
import { plainText } from '../../../format/text.ts';

/**
 * Marks a finished page as one figure, so that screen readers say its description instead of its
 * labels in no order (PDF 32000-1, 14.7 and 14.8).
 */
export function tagAsFigure(
  lib: typeof import('@cantoo/pdf-lib'),
  pdf: PDFDocument,
  page: PDFPage,
  description: string,
): void {
  const { context, catalog } = pdf;
  const name = (text: string) => lib.PDFName.of(text);
  page.node.wrapContentStreams(
    context.register(context.stream('/Figure <</MCID 0>> BDC')),
    context.register(context.stream('EMC')),
  );
  page.node.set(name('StructParents'), context.obj(0));
  const root = context.nextRef();
  const alternative = lib.PDFHexString.fromText(plainText(description));
  const figure = context.register(
    context.obj({ Type: 'StructElem', S: 'Figure', P: root, Pg: page.ref, K: 0, Alt: alternative }),
  );
  context.assign(
    root,
    context.obj({ Type: 'StructTreeRoot', K: figure, ParentTree: { Nums: [0, [figure]] } }),
  );
  catalog.set(name('StructTreeRoot'), root);
  catalog.set(name('MarkInfo'), context.obj({ Marked: true }));
}
