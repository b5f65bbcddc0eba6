class Solution:
    def corpFlightBookings(self, bookings: list[list[int]], n: int) -> list[int]:
        totals = [0] * n  # At first, each entry is the difference from the previous flight.
        for first, last, seats in bookings:
            totals[first - 1] += seats
            if last < n:
                totals[last] -= seats
        for i in range(1, n):
            totals[i] += totals[i - 1]
        return totals
