/** Runs in the page: the stored undo history, with the name of the design at which it ends. */
export async function storedHistory(): Promise<{ name: string; redoSteps: number } | undefined> {
  const answer = <Value>(request: IDBRequest<Value>): Promise<Value> =>
    new Promise((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error ?? new Error('no answer'));
    });
  // Opening a missing database would create it, without what the page needs in it.
  const databases = await indexedDB.databases();
  if (!databases.some(({ name }) => name === 'quorate-history')) return undefined;
  const database = await answer(indexedDB.open('quorate-history'));
  const [row] = await answer<{ future: unknown[]; topology: { metadata: { name: string } } }[]>(
    database.transaction('steps').objectStore('steps').getAll(),
  );
  database.close();
  return row && { name: row.topology.metadata.name, redoSteps: row.future.length };
}

/** Runs in the page: turns the stored history into that of 0.14, which has another key and format. */
export function storeStepsAsV2(): Promise<void> {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open('quorate-history');
    opening.onsuccess = () => {
      const transaction = opening.result.transaction('steps', 'readwrite');
      const store = transaction.objectStore('steps');
      const reading: IDBRequest<{ designId: string }[]> = store.getAll();
      reading.onsuccess = () => {
        store.clear();
        for (const row of reading.result) {
          const earlier = { ...row, designId: `${row.designId} quorate/v2` };
          store.put(JSON.parse(JSON.stringify(earlier).replaceAll('quorate/v3', 'quorate/v2')));
        }
      };
      transaction.oncomplete = () => resolve(opening.result.close());
      transaction.onerror = () => reject(transaction.error ?? new Error('not stored'));
    };
  });
}
