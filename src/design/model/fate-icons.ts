/** SVG paths (16 by 16) of the icons for an element's state in a simulated failure. */
export const fateStrokes = {
  failed: 'M8 1a7 7 0 1 0 0 14a7 7 0 1 0 0-14zM5.5 5.5l5 5M10.5 5.5l-5 5',
  dead: 'M8 1a7 7 0 1 0 0 14a7 7 0 1 0 0-14zM3.2 3.2l9.6 9.6',
  unusable: 'M8 1.5L15 14H1zM8 6v4M8 12v.5',
  impaired: 'M8 1a7 7 0 1 0 0 14a7 7 0 1 0 0-14zM8 4.5v4.5M8 11.2v.5',
};
