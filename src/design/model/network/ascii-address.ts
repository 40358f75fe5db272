/** Converts the full-width digits and the full stops of Chinese keyboards, as in `10。0。0。1`. */
export const asciiAddress = (text: string): string =>
  text.normalize('NFKC').replace(/(?<=\d)。(?=\d)/g, '.');
