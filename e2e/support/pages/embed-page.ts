import type { FrameLocator, Locator, Page } from '@playwright/test';

/** The embedded page with a read-only design. */
export class EmbedPage {
  readonly picture: Locator;
  readonly boxes: Locator;
  readonly verdict: Locator;
  readonly open: Locator;
  readonly problem: Locator;

  constructor(frame: Page | FrameLocator) {
    this.picture = frame.getByRole('region');
    this.boxes = this.picture.getByRole('listitem');
    this.verdict = frame.getByRole('banner');
    this.open = frame.getByRole('link');
    this.problem = frame.getByRole('alert');
  }

  /** Position of a shape on the page. */
  async place(name: string): Promise<{ x: number; y: number; width: number }> {
    const box = await this.boxes.filter({ hasText: name }).first().boundingBox();
    if (box === null) throw new Error(`${name} is not drawn`);
    return box;
  }
}
