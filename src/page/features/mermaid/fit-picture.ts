import type { Size } from '../../../design/layout/rect.ts';

/** Below this scale, Mermaid's text of 16 px is hard to read. */
const smallest = 0.4;
/** The scale of a picture that has to scroll. */
const readable = 0.65;
const largest = 1.15;
const margin = 8;

/** Where a picture is shown, and how large. */
export interface PictureFit {
  readonly scale: number;
  /** The scale at which all of the picture is visible. */
  readonly whole: number;
  /** Distances of the picture's frame from the edges of the room, in pixels. */
  readonly left: number;
  readonly top: number;
}

/**
 * Puts a picture beside or below the controls in the upper left corner, wherever it is larger.
 * A picture that would be too small to read is larger than its frame.
 */
export function fitPicture(picture: Size, room: Size, corner: Size): PictureFit {
  const within = (left: number, top: number): PictureFit => {
    const across = (room.width - left - 2 * margin) / picture.width;
    const down = (room.height - top - 2 * margin) / picture.height;
    const whole = Math.max(0.01, Math.min(across, down, largest));
    return { scale: whole < smallest ? readable : whole, whole, left, top };
  };
  const [beside, below] = [within(corner.width, 0), within(0, corner.height)];
  if (below.whole >= Math.max(beside.whole, smallest)) return below;
  const isClear = (room.width - picture.width * beside.scale) / 2 >= corner.width;
  return isClear ? { ...beside, left: 0 } : beside;
}
