/**
 * Copies a text to the clipboard. Rejects if the browser does not allow it or if `text` rejects.
 * Call it directly in the handler of a click or key, before any `await`: Safari refuses a later
 * write. Pass a promise for a text that is not ready yet.
 */
export async function writeClipboard(text: string | Promise<string>): Promise<void> {
  // Undefined on pages served over plain HTTP.
  const clipboard = navigator.clipboard as Clipboard | undefined;
  if (clipboard === undefined) {
    if (!copyByEvent({ 'text/plain': await text })) throw new Error('the browser did not copy');
  } else if (typeof text === 'string' || typeof ClipboardItem === 'undefined') {
    // Firefox before 127 has no `ClipboardItem`, but allows `writeText` for a few seconds after the
    // click.
    await clipboard.writeText(await text);
  } else {
    // Pass a promise of a `Blob`, because Chrome before 133 rejects a promise of a string.
    const type = 'text/plain';
    const blob = text.then((made) => new Blob([made], { type }));
    await clipboard.write([new ClipboardItem({ [type]: blob })]);
  }
}

/** Like {@link writeClipboard}, for formatted text with a plain form for programs that need it. */
export async function writeHtmlToClipboard(
  made: Promise<{ readonly html: string; readonly text: string }>,
): Promise<void> {
  const clipboard = navigator.clipboard as Clipboard | undefined;
  if (clipboard === undefined || typeof ClipboardItem === 'undefined') {
    const { html, text } = await made;
    if (copyByEvent({ 'text/html': html, 'text/plain': text })) return;
    throw new Error('the browser did not copy');
  }
  const blobOf = async (form: 'html' | 'text', type: string): Promise<Blob> =>
    new Blob([(await made)[form]], { type });
  await clipboard.write([
    new ClipboardItem({
      'text/html': blobOf('html', 'text/html'),
      'text/plain': blobOf('text', 'text/plain'),
    }),
  ]);
}

/** Copies through a `copy` event, with texts by media type instead of the selection. */
function copyByEvent(texts: Readonly<Record<string, string>>): boolean {
  let copied = false;
  const onCopy = (event: ClipboardEvent): void => {
    event.stopImmediatePropagation();
    event.preventDefault();
    for (const [type, text] of Object.entries(texts)) event.clipboardData?.setData(type, text);
    copied = event.clipboardData !== null;
  };
  addEventListener('copy', onCopy, { capture: true });
  try {
    // oxlint-disable-next-line typescript/no-deprecated -- nothing else copies there
    return document.execCommand('copy') && copied;
  } finally {
    removeEventListener('copy', onCopy, { capture: true });
  }
}
