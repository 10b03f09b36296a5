import { Approval } from '../../api/approvals';
import { Tone } from '../../ui/pill';

export const STATUS: Record<Approval['status'], { tone: Tone; next: string }> = {
  waiting: { tone: 'waiting', next: 'Nothing is changed yet.' },
  approved: { tone: 'good', next: 'Nothing is changed until its author commits it.' },
  rejected: { tone: 'bad', next: 'Nothing was changed.' },
  outdated: { tone: 'neutral', next: 'Its author has edited or discarded the changes, so it no longer counts.' },
  expired: { tone: 'neutral', next: 'It was not committed in time. Its author can ask again.' },
  committed: { tone: 'neutral', next: '' },
};
