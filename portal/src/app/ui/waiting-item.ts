import type { Approval } from '../api/approvals';
import type { Instance } from '../api/workflows';
import { asTitle } from '../model/comments';
import { label } from '../model/names';
import { nameOf } from '../model/objects';

/** A row of "Waiting for you" on the first page. */
export interface WaitingItem {
  key: string;
  title: string;
  state: string;
  about: string;
  time?: string;
  button: string;
  /** Its first part is the link of the menu entry that counts it. */
  link: string[];
}

export function ofRequest({ id, comment, status, author, targets, created }: Approval, link: string[]): WaitingItem {
  const [state, button] = status === 'approved' ? ['approved', 'Commit'] : ['needs approval', 'Decide'];
  const about = `For ${targets.map(nameOf).join(', ')}, by ${author}`;
  return { key: `request ${id}`, title: asTitle(comment) || `Request ${id}`, state, about, time: created, button, link };
}

export function ofQuestion({ id, workflow, key, waiting, by, started }: Instance): WaitingItem {
  const name = key ? `${label(workflow)}, ${key}` : label(workflow);
  return {
    key: `workflow ${id}`,
    title: waiting?.question || name,
    state: 'needs your answer',
    about: `${name}. Started by ${by}`,
    time: started,
    button: 'Answer',
    link: ['/workflows', id],
  };
}
