import { type Locator, type Page } from '@playwright/test';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { startingWith } from '../labels.ts';

/** The analysis beside the canvas. */
export class AnalysisDriver {
  readonly root: Locator;
  readonly causes: Locator;

  constructor(page: Page) {
    this.root = page.getByTestId(testIds.analysis);
    this.causes = this.root.getByRole('table');
  }

  /** Waits for the causes, and unfolds the assumptions. */
  async unfold(): Promise<void> {
    await this.causes.waitFor();
    await this.root.locator('summary').first().click();
  }

  get apply(): Locator {
    return this.root.getByRole('button', { name: startingWith('analysis:better.apply') });
  }
}
