/**
 * Copies a PNG to the clipboard. Rejects if the browser does not allow it or the picture cannot be
 * made. Call it directly in the handler of a click or key and pass the unfinished picture: Safari
 * refuses a write that starts later.
 */
export async function copyPng(png: Promise<BlobPart>): Promise<void> {
  const type = 'image/png';
  const blob = png.then((bytes) => new Blob([bytes], { type }));
  await navigator.clipboard.write([new ClipboardItem({ [type]: blob })]);
}
