import { Instance } from '../../api/workflows';
import { readable } from '../../model/values';

/** What an instance needs or what has stopped it, in a sentence without its end. */
export function standing({ status, waiting, error }: Instance): string {
  if (waiting?.question) return waiting.question;
  if (waiting) return `Waits for ${waiting.for === 'the time' ? 'some time to pass' : readable(waiting.for)}`;
  return status === 'failed' && error ? [error.title, error.detail].filter(Boolean).join(': ') : '';
}
