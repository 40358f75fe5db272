import type { Topology } from '../../../design/model/topology.ts';
import { designJsonText } from '../../../design/persistence/design-file-data.ts';
import type { SessionStore } from '../../store/session-store.ts';
import { downloadName } from './download-name.ts';
import { saveFile } from '../browser/files.ts';

/** Downloads the design file, and notes in `inFile` that closing the page loses nothing. */
export async function downloadDesignFile(topology: Topology, session: SessionStore): Promise<void> {
  const { language, set } = session.getState();
  const name = await downloadName(topology, language);
  saveFile(`${name}.topology.json`, designJsonText(topology), 'application/json');
  set({ inFile: topology });
}
