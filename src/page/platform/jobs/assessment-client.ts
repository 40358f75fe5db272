import { createJobClient, type JobClient, type JobEvents } from './client.ts';

/** Computes the problems and the verdict of the latest topology in a worker. */
export function createAssessmentClient(events: JobEvents<'assess'>): JobClient<'assess'> {
  return createJobClient('assess', events);
}
