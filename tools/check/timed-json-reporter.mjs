import { JsonReporter } from 'vitest/node';

/**
 * Vitest's JSON report, with `seconds` for each file. Its own `startTime` and `endTime` omit imports
 * and `beforeAll`, where many files spend most of their time.
 */
export default class TimedJsonReporter extends JsonReporter {
  /** @type {Map<string, number>} */
  seconds = new Map();

  /** @param {import('vitest/node').TestModule} file */
  onTestModuleEnd(file) {
    const { collectDuration, duration } = file.diagnostic();
    this.seconds.set(file.moduleId, (collectDuration + duration) / 1000);
  }

  /**
   * @override
   * @param {string} json
   */
  writeReport(json) {
    const report = JSON.parse(json);
    for (const file of report.testResults) file.seconds = this.seconds.get(file.name);
    return super.writeReport(JSON.stringify(report));
  }
}
