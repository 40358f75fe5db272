import boldFont from '@expo-google-fonts/arimo/700Bold/Arimo_700Bold.ttf?url';
import regularFont from '@expo-google-fonts/arimo/400Regular/Arimo_400Regular.ttf?url';
import { message, type Localized } from '../../../design/model/message.ts';
import { PictureError, type Painter } from '../../../picture/files/painter.ts';
import { svgToPng } from './svg-to-png.ts';

/** Draws in the page, where a canvas produces the PNG. */
export const browserPainter: Painter = {
  async png(svg, ground, scale) {
    const made = await svgToPng(svg, ground, scale);
    if (!made.ok) throw new PictureError(made.message);
    return { bytes: new Uint8Array(await made.png.arrayBuffer()), notes: made.notes };
  },
  async fonts() {
    const [regular, bold] = await Promise.all([loadFont(regularFont), loadFont(boldFont)]);
    return { regular, bold };
  },
};

const noFont: Localized = {
  en: 'The font for the PDF could not be loaded. Check the connection and try again, or choose SVG.',
};

async function loadFont(address: string): Promise<Uint8Array> {
  const response = await fetch(address).catch(() => undefined);
  if (response?.ok !== true) throw new PictureError(message(noFont));
  return new Uint8Array(await response.arrayBuffer());
}
