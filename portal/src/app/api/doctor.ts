import { inject, Injectable } from '@angular/core';
import { Http } from './http';
import { AnswerOf, url } from './url';

export type Finding = AnswerOf<'/api/v1/doctor', 'get'>['findings'][number];

/** The server's check of itself, for administrators. */
@Injectable({ providedIn: 'root' })
export class Doctor {
  private readonly http = inject(Http);

  /** The worst comes first. */
  async findings(signal?: AbortSignal): Promise<Finding[]> {
    return (await this.http.get(url('/api/v1/doctor'), undefined, signal)).findings;
  }
}
