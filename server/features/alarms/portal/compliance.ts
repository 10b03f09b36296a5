import { Component, inject, input, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Http } from '@portal/api/http';
import { url } from '@portal/api/url';
import { Empty } from '@portal/ui/empty';
import { Pill } from '@portal/ui/pill';
import { ProblemNote } from '@portal/ui/problem-note';
import { ViolationsTable } from './violations-table';

/** The compliance rules, and the violations of one. */
@Component({
  selector: 'tt-compliance',
  imports: [Empty, Pill, ProblemNote, RouterLink, ViolationsTable],
  templateUrl: './compliance.html',
  styles: '.card, h2, tt-problem { margin-top: 16px; } td { overflow-wrap: anywhere; }',
})
export class CompliancePage {
  private readonly http = inject(Http);
  readonly rule = input<string>();

  protected readonly list = resource({
    loader: ({ abortSignal }) => this.http.get(url('/api/v1/compliance-rules'), undefined, abortSignal),
  });

  protected violations(name: string): string {
    return url('/api/v1/compliance-rules/{name}/violations', { name });
  }
}
