/**
 * Lets the user choose files. Returns an empty list if the user cancels.
 * @param accept file name extension, for example `.zip`. Empty accepts any file, because config
 *   files can have any extension or none.
 */
export function chooseFiles(accept = ''): Promise<File[]> {
  return showFileInput({ accept, multiple: true });
}

/** Lets the user choose a folder, and returns all files below it. Empty if the user cancels. */
export function chooseFolder(): Promise<File[]> {
  return showFileInput({ webkitdirectory: true });
}

function showFileInput(settings: {
  accept?: string;
  multiple?: true;
  webkitdirectory?: true;
}): Promise<File[]> {
  return new Promise((resolve) => {
    const input = Object.assign(document.createElement('input'), { type: 'file' }, settings);
    input.addEventListener('change', () => resolve(Array.from(input.files ?? [])));
    input.addEventListener('cancel', () => resolve([]));
    input.click();
  });
}

/** The event on `window` for each download. Its `detail` is the file's name. */
export const downloadEvent = 'quorate-download';

/** Downloads a file. */
export function saveFile(
  name: string,
  content: string | Uint8Array<ArrayBuffer> | Blob,
  type: string,
): void {
  const blob = content instanceof Blob ? content : new Blob([content], { type });
  const url = URL.createObjectURL(blob);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  dispatchEvent(new CustomEvent(downloadEvent, { detail: name }));
  // Wait a minute, because revoking the URL cancels a download that a slow computer has not started
  // yet.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
