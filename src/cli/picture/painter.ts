import type { Painter } from '../../picture/files/painter.ts';
import { paintPng } from './paint-png.ts';
import { readPictureFonts } from './picture-fonts.ts';

/** Draws without a browser, with resvg. */
export const painter: Painter = { png: paintPng, fonts: readPictureFonts };
