/** Runs a task while no other tab of this browser runs one of the same name. */
export function oneTabAtATime<Result>(name: string, task: () => Promise<Result>): Promise<Result> {
  // Web Locks need a secure context. Without one, the page cannot write to files either.
  return 'locks' in navigator ? navigator.locks.request(`quorate file ${name}`, task) : task();
}
